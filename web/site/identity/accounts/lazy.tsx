import { lazy } from '../../../ui/lazy.tsx';
import { newCode } from './new-recovery-code.ts';

// Lazy wrappers that keep these components out of the first load.

export const PasswordlessLogin = lazy(async () => (await import('./passwordless-login.tsx')).PasswordlessLogin, { hideSpinner: true });

const CodeCard = lazy(async () => (await import('./recovery-code.tsx')).CodeCard, { hideSpinner: true });
export const NewRecoveryCode = () => newCode.value !== null && <CodeCard code={newCode.value} onSaved={() => (newCode.value = null)} />;
