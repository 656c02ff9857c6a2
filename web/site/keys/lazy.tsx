import { lazy } from '../../parts/lazy.tsx';
import { newCode } from './new-code.ts';

// All that the first load has of this folder.

export const OtherWays = lazy(async () => (await import('./ways.tsx')).OtherWays, { isQuiet: true });
export const Recover = lazy(async () => (await import('./recover.tsx')).Recover);
export const LoginLink = lazy(async () => (await import('./login-link.tsx')).LoginLink);
export const FromProvider = lazy(async () => (await import('./from-provider.tsx')).FromProvider);


const CodeCard = lazy(async () => (await import('./recovery-code.tsx')).CodeCard, { isQuiet: true });
export const NewRecoveryCode = () => newCode.value !== null && <CodeCard code={newCode.value} onSaved={() => (newCode.value = null)} />;
