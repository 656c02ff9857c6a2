import { signal } from '@preact/signals';
import { ask, token } from '../../../base/api.ts';
import { send } from '../../model/mutate.ts';

export interface Ways {
  readonly password: boolean;
  readonly provider: boolean;
  readonly recoveryCodeMadeAt: string | null;
  readonly passkeys: readonly { readonly id: string; readonly name: string; readonly domain: string; readonly createdAt: string }[];
}

/** Of the viewer; undefined until they are loaded. */
export const ways = signal<Ways | undefined>(undefined);
token.subscribe(() => (ways.value = undefined));

/** The name of the identity provider, if one is known. */
export const provider = signal<string | null>(null);

export async function loadWays(): Promise<Ways> {
  const data = await ask<{ waysIn: Ways; identityProvider: string | null }>(
    '{ identityProvider waysIn { password provider recoveryCodeMadeAt passkeys { id name domain createdAt } } }',
  );
  provider.value = data.identityProvider;
  return (ways.value = data.waysIn);
}

export async function loadProvider(): Promise<void> {
  provider.value = (await ask<{ identityProvider: string | null }>('{ identityProvider }')).identityProvider;
}

const session = 'token pass';

/** For each mutation what is wanted of its payload, and the type of its input. */
const mutations = {
  proveByPassword: ['', 'ProveByPasswordInput'],
  removePassword: [''],
  makeRecoveryCode: ['code'],
  recoverAccount: [session, 'RecoverAccountInput'],
  makeLoginLink: ['url'],
  loginByLink: [session, 'LoginByLinkInput'],
  beginPasskey: ['options'],
  addPasskey: ['', 'AddPasskeyInput'],
  removePasskey: ['', 'RemovePasskeyInput'],
  beginPasskeyLogin: ['options'],
  loginByPasskey: [session, 'PasskeyInput'],
  beginPasskeyProof: ['options'],
  proveByPasskey: ['', 'PasskeyInput'],
  beginProviderLogin: ['url ticket'],
  loginByProvider: [`${session} logoutUrl newcomer { ticket handle name admitted application }`, 'ProviderAnswerInput'],
  joinByProvider: ['token', 'JoinByProviderInput'],
  beginProviderLink: ['url ticket'],
  linkProvider: ['', 'ProviderAnswerInput'],
  unlinkProvider: [''],
  beginProviderProof: ['url ticket'],
  proveByProvider: ['', 'ProviderAnswerInput'],
} as const;

/** A single time, since most use something up. @throws {ApiError} */
export function call<T extends object>(name: keyof typeof mutations, input?: object): Promise<T> {
  const [wanted, type] = mutations[name] as readonly [string, string?];
  const head = type ? `($input: ${type}!) { result: ${name}(input: $input)` : `{ result: ${name}`;
  return send<T>(`mutation ${head} { ${wanted} userErrors { code message } } }`, { input });
}
