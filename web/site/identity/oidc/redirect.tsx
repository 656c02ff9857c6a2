import { token } from '../../../base/api.ts';
import { stored } from '../../../base/storage.ts';
import { t } from '../../../base/texts.ts';
import { forgetViewer } from '../../model/viewer.ts';
import { wantedPath } from '../../navigation/router.ts';
import { showDialog } from '../accounts/sign-in-controls.tsx';
import { beginProviderProofMutation, beginProviderLoginMutation, beginProviderLinkMutation } from './operations.generated.ts';
import { send } from '../../model/mutate.ts';

/** What this tab remembers while it is at the provider. */
export interface Trip {
  readonly purpose: 'Login' | 'Link' | 'Proof';
  readonly ticket: string;
  readonly from: string;
  readonly invitation?: string | undefined;
}

const tripKey = 'starling:provider';
const beginMutations = { Login: beginProviderLoginMutation, Link: beginProviderLinkMutation, Proof: beginProviderProofMutation };

/** Where the provider logs out, if the last session came from there. */
export const providerLogout = stored<{ readonly name: string; readonly url: string } | null>('provider-logout', null);

export async function goToProvider(purpose: Trip['purpose'], invitation?: string): Promise<void> {
  const { url, ticket } = await send(beginMutations[purpose]);
  sessionStorage.setItem(tripKey, JSON.stringify({ purpose, ticket: ticket!, from: wantedPath(), invitation } satisfies Trip));
  // Otherwise the page would say again that the session has ended. What was written stays.
  if (token.peek() === null) forgetViewer();
  location.assign(url!);
}

export function takeTrip(): Trip | null {
  const trip = JSON.parse(sessionStorage.getItem(tripKey) ?? 'null') as Trip | null;
  sessionStorage.removeItem(tripKey);
  return trip;
}

/** On a shared computer, the next person would be let in by one click. */
export function offerProviderLogout(): void {
  const { name, url } = providerLogout.peek() ?? {};
  providerLogout.value = null;
  if (name === undefined) return;
  void showDialog(t('You are logged out here'), () => (
    <a class="button main" href={url}>
      {t('Log out of {provider} too', { provider: name })}
    </a>
  ));
}
