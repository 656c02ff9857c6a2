import { useEffect } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { loadProvider, provider } from '../accounts/login-methods.ts';
import { ActionButton } from '../accounts/login-controls.tsx';
import { goToProvider } from './redirect.tsx';

export function ProviderButton({ invitation }: { readonly invitation?: string | undefined }) {
  useEffect(() => void loadProvider().catch(() => undefined), []);
  if (provider.value === null) return null;
  return (
    <div class="login-options">
      <ActionButton text={t('oidc.continue', { provider: provider.value })} run={() => goToProvider('Login', invitation)} />
    </div>
  );
}
