import { signal } from '@preact/signals';
import { ask, token } from '../../../base/api.ts';
import type { SignInMethodsQuery } from './operations.generated.ts';
import { signInMethodsQuery, identityProviderQuery } from './operations.generated.ts';

export type Ways = SignInMethodsQuery['waysIn'];

/** Of the viewer; undefined until they are loaded. */
export const ways = signal<Ways | undefined>(undefined);
token.subscribe(() => (ways.value = undefined));

/** The name of the identity provider, if one is known. */
export const provider = signal<string | null>(null);

export async function loadWays(): Promise<Ways> {
  const data = await ask(signInMethodsQuery);
  provider.value = data.identityProvider;
  return (ways.value = data.waysIn);
}

export async function loadProvider(): Promise<void> {
  provider.value = (await ask(identityProviderQuery)).identityProvider;
}
