import { signal } from '@preact/signals';
import { execute, token } from '../../../base/api.ts';
import { loginMethodsQuery, identityProviderQuery, type LoginMethodsQuery } from './operations.generated.ts';

export type LoginMethods = LoginMethodsQuery['waysIn'];

/** The viewer's login methods, or undefined until they load. */
export const loginMethods = signal<LoginMethods | undefined>(undefined);
token.subscribe(() => (loginMethods.value = undefined));

/** The name of the identity provider, if one is known. */
export const provider = signal<string | null>(null);

export async function loadLoginMethods(): Promise<LoginMethods> {
  const data = await execute(loginMethodsQuery);
  provider.value = data.identityProvider;
  return (loginMethods.value = data.waysIn);
}

export async function loadProvider(): Promise<void> {
  provider.value = (await execute(identityProviderQuery)).identityProvider;
}
