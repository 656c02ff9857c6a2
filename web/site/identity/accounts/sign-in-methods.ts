import { signal } from '@preact/signals';
import { execute, token } from '../../../base/api.ts';
import type { SignInMethodsQuery } from './operations.generated.ts';
import { signInMethodsQuery, identityProviderQuery } from './operations.generated.ts';

export type SignInMethods = SignInMethodsQuery['waysIn'];

/** The viewer's login methods, or undefined until they load. */
export const signInMethods = signal<SignInMethods | undefined>(undefined);
token.subscribe(() => (signInMethods.value = undefined));

/** The name of the identity provider, if one is known. */
export const provider = signal<string | null>(null);

export async function loadSignInMethods(): Promise<SignInMethods> {
  const data = await execute(signInMethodsQuery);
  provider.value = data.identityProvider;
  return (signInMethods.value = data.waysIn);
}

export async function loadProvider(): Promise<void> {
  provider.value = (await execute(identityProviderQuery)).identityProvider;
}
