import { createHash } from 'node:crypto';
import { createAuthenticator } from '../../../test/support/authenticator.ts';
import type { TimedClient } from '../client.ts';
import type { Story } from '../writes.ts';
import { createPost } from './content.ts';

export const password = 'correct horse battery';

/** Sends a mutation that opens a session, which the client then uses for `newcomer`. */
export async function logIn(client: TimedClient, mutation: string, input: object): Promise<void> {
  client.site.tokens.set('newcomer', (await client.mutate('visitor', mutation, input)).token);
}

export const accountStories: Readonly<Record<string, Story>> = {
  async passwords(client, other) {
    const handle = `${other}_p`;
    await logIn(client, 'register', { handle, password });
    await client.mutate('newcomer', 'proveByPassword', { password });
    const { code } = await client.mutate('newcomer', 'makeRecoveryCode');
    await logIn(client, 'recoverAccount', { handle, code, newPassword: password });
    await client.mutate('newcomer', 'logout');
    await logIn(client, 'login', { handle, password });
    const secret = (await client.mutate('newcomer', 'makeLoginLink')).url.split('.').at(-1);
    await logIn(client, 'loginByLink', { handle, secret });
    const { sessions } = await client.site.query('newcomer', '{ sessions { id current } }');
    await client.mutate('newcomer', 'endSession', { id: sessions.find(({ current }: { current: boolean }) => !current).id });
    await client.mutate('newcomer', 'changePassword', { oldPassword: password, newPassword: `${password}!` });
    const { url } = await client.mutate('root', 'giveResetLink', { handle, password });
    const token = url.split(/[#/=]/).at(-1);
    await client.query('visitor', 'accountLink', `(token: "${token}") { __typename }`);
    await client.mutate('visitor', 'resetPassword', { token, password });
    await logIn(client, 'login', { handle, password });
    await client.mutate('newcomer', 'deleteAccount', { password });
  },

  async passkeys(client, other) {
    await logIn(client, 'register', { handle: `${other}_k`, password });
    const [authenticator, behavior] = [createAuthenticator(), { origin: client.site.running.node.url! }];
    const begin = async (user: string, name: string) => (await client.mutate(user, name)).options;
    await client.mutate('newcomer', 'addPasskey', { credential: authenticator.create(await begin('newcomer', 'beginPasskey'), behavior) });
    const sign = async (user: string, name: string) => ({ credential: authenticator.get(await begin(user, name), behavior) });
    await logIn(client, 'loginByPasskey', await sign('visitor', 'beginPasskeyLogin'));
    await client.mutate('newcomer', 'proveByPasskey', await sign('newcomer', 'beginPasskeyProof'));
    await client.mutate('newcomer', 'makeRecoveryCode');
    await client.mutate('newcomer', 'removePassword');
    await client.mutate('newcomer', 'changePassword', { newPassword: password });
    await client.mutate(
      'newcomer',
      'removePasskey',
      (await client.site.query('newcomer', '{ waysIn { passkeys { id } } }')).waysIn.passkeys[0],
    );
  },

  async apps(client, other) {
    await logIn(client, 'register', { handle: `${other}_a`, password });
    const redirect = 'urn:ietf:wg:oauth:2.0:oob';
    const app = await client.call('visitor', 'POST apps', [], { client_name: 'Benchmark', redirect_uris: redirect, scopes: 'read write' });
    const challenge = { code_challenge: createHash('sha256').update(other).digest('base64url'), code_challenge_method: 'S256' };
    const query = String(new URLSearchParams({ response_type: 'code', client_id: app.client_id, redirect_uri: redirect, ...challenge }));
    await client.query('newcomer', 'appRequest', `(query: "${query}") { __typename }`);
    await client.mutate('newcomer', 'allowApp', { query });
    await client.mutate('newcomer', 'logoutEverywhere');
    const credentials = { client_id: app.client_id, client_secret: app.client_secret };
    const grant = { ...credentials, grant_type: 'client_credentials', scope: 'read write' };
    client.site.tokens.set('app', (await client.call('visitor', 'POST /oauth/token', [], grant)).access_token);
    await client.call('app', 'GET apps/verify_credentials');
    const account = await client.call('app', 'POST accounts', [], { username: `${other}_b`, password, agreement: true });
    await client.call('visitor', 'POST /oauth/revoke', [], { ...credentials, token: account.access_token });
  },

  async handles(client, other) {
    const handle = `${other}_h`;
    await logIn(client, 'register', { handle, password });
    await client.mutate('newcomer', 'changeHandle', { handle: `${other}.h` });
    await client.mutate('newcomer', 'forgetHandle', { handle });
  },

  async settings(client, handle) {
    await client.mutate('star', 'updateProfile', { bio: handle });
    for (const notSuggested of [true, false]) await client.mutate('star', 'changePrivacy', { notSuggested });
    await client.mutate('newcomer', 'setEmailLanguage', { language: 'de' });
    await client.mutate('newcomer', 'setEmailDigests', { enabled: false });
  },

  async serverKeys(client, other) {
    const externalId = `${other}_s`;
    await client.mutateEach('server', 'ensureUser createUserToken', { externalId });
    await client.mutate('server', 'deleteUser', { externalId });
    await logIn(client, 'register', { handle: `${other}_l`, password });
    await client.mutate('server', 'linkUser', { externalId: `${other}_l`, handle: `${other}_l` });
    await createPost(client, 'server for star', { externalId });
    await client.query('server', 'postByExternalId', `(externalId: "${externalId}") { id }`);
    await client.query('server', 'postsByExternalId', `(externalIds: ["${externalId}"]) { id }`);
  },
};
