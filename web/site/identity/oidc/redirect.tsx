import { token } from '../../../base/api.ts';
import { storedSignal } from '../../../base/storage.ts';
import { t } from '../../../base/texts.ts';
import { forgetViewer } from '../../model/viewer.ts';
import { pathAfterLogin } from '../../navigation/router.ts';
import { showLoginDialog } from '../accounts/login-controls.tsx';
import { beginProviderProofMutation, beginProviderLoginMutation, beginProviderLinkMutation } from './operations.generated.ts';
import { mutateOnce } from '../../model/mutate.ts';

/** State kept in `sessionStorage` during the redirect to the identity provider. */
export interface PendingRedirect {
  readonly purpose: 'Login' | 'Link' | 'Proof';
  readonly ticket: string;
  readonly from: string;
  readonly invitation?: string | undefined;
}

const redirectKey = 'starling:provider';
const beginMutations = { Login: beginProviderLoginMutation, Link: beginProviderLinkMutation, Proof: beginProviderProofMutation };

/** The provider's logout URL, if the last session was created through it. */
export const providerLogout = storedSignal<{ readonly name: string; readonly url: string } | null>('provider-logout', null);

export async function goToProvider(purpose: PendingRedirect['purpose'], invitation?: string): Promise<void> {
  const { url, ticket } = await mutateOnce(beginMutations[purpose]);
  sessionStorage.setItem(
    redirectKey,
    JSON.stringify({ purpose, ticket: ticket!, from: pathAfterLogin(), invitation } satisfies PendingRedirect),
  );
  // Prevents the "session ended" dialog from reappearing on return. Drafts are kept.
  if (token.peek() === null) forgetViewer();
  location.assign(url!);
}

export function takePendingRedirect(): PendingRedirect | null {
  const redirect = JSON.parse(sessionStorage.getItem(redirectKey) ?? 'null') as PendingRedirect | null;
  sessionStorage.removeItem(redirectKey);
  return redirect;
}

/** Offers to log out of the identity provider too. Otherwise, the next user of a shared computer could log in with one click. */
export function offerProviderLogout(): void {
  const { name, url } = providerLogout.peek() ?? {};
  providerLogout.value = null;
  if (name === undefined) return;
  void showLoginDialog(t('oidc.loggedOut'), () => (
    <a class="button main" href={url}>
      {t('oidc.logOut', { provider: name })}
    </a>
  ));
}
