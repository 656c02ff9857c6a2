import { t } from '../../../base/texts.ts';
import { ActionButton } from '../accounts/login-controls.tsx';
import { withReauthentication } from '../accounts/reauthentication.tsx';
import { goToProvider } from './redirect.tsx';
import { changeLoginMethod } from '../accounts/change-login-method.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { unlinkProviderMutation } from './operations.generated.ts';

export function ProviderSettings({ name, isLinked }: { readonly name: string; readonly isLinked: boolean }) {
  const named = { provider: name };
  const unlinked = t('oidc.notLinked', named);
  return (
    <section>
      <h2>{name}</h2>
      <p>{isLinked ? t('oidc.linked', named) : unlinked}</p>
      {isLinked ? (
        <ActionButton text={t('oidc.unlink')} run={() => changeLoginMethod(() => mutateOnce(unlinkProviderMutation), unlinked)} />
      ) : (
        <ActionButton text={t('oidc.link', named)} run={() => withReauthentication(() => goToProvider('Link'))} />
      )}
    </section>
  );
}
