import { t } from '../../../base/texts.ts';
import { Action } from '../accounts/login-controls.tsx';
import { withReauthentication } from '../accounts/reauthentication.tsx';
import { goToProvider } from './redirect.tsx';
import { changeLoginMethod } from '../accounts/change-login-method.ts';
import { send } from '../../model/mutate.ts';
import { unlinkProviderMutation } from './operations.generated.ts';

export function ProviderSettings({ name, isLinked }: { readonly name: string; readonly isLinked: boolean }) {
  const named = { provider: name };
  const unlinked = t('oidc.notLinked', named);
  return (
    <section>
      <h2>{name}</h2>
      <p>{isLinked ? t('oidc.linked', named) : unlinked}</p>
      {isLinked ? (
        <Action text={t('oidc.unlink')} run={() => changeLoginMethod(() => send(unlinkProviderMutation), unlinked)} />
      ) : (
        <Action text={t('oidc.link', named)} run={() => withReauthentication(() => goToProvider('Link'))} />
      )}
    </section>
  );
}
