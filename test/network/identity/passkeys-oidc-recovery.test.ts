import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { limits } from '../../../src/config/limits.ts';
import { parseProviderAddress } from '../../../src/config/addresses/provider-address.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { passkeyDomainWarnings } from '../../../src/network/identity/passkeys/queries.ts';
import { createAuthenticator } from '../../support/authenticator.ts';
import { gql, gqlResponse, register } from '../../support/graphql-client.ts';
import { startIdentityProvider, type TestProvider } from '../../support/identity-provider.ts';
import { startSmtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { establishAddressesSql } from '../../support/email-addresses.ts';

const origin = 'https://social.test';
const password = 'correct horse';
const identities = {
  maria: { email: 'maría.jo@uni.test', name: 'María Jo' },
  sato: { preferred_username: '佐藤', name: '佐藤\u202E\0' },
  double: { preferred_username: 'Resident', email: 'resident@example.org', email_verified: true },
  boss: { preferred_username: 'the_boss' },
};

let system: WholeSystem;
let provider: TestProvider;
let smtp: SmtpServer;
beforeAll(async () => {
  [provider, smtp] = await Promise.all([startIdentityProvider(identities), startSmtpServer()]);
  system = await startWholeSystem({
    secondGateway: true,
    ...smtp.settings,
    livedIn: true,
    oidc: provider.address,
    publicUrl: origin,
    operators: 'the_boss',
  });
  provider.open(`${origin}/provider`);
});
afterAll(async () => {
  await system?.stop();
  await Promise.all([provider?.close(), smtp?.stop()]);
});

let calls = 0;
/** Alternates between the gateways. `errorCode` is the code of the user error or GraphQL error, if any. */
async function call(field: string, input?: object, token?: string, selection = '') {
  const fields = Object.entries(input ?? {}).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  const query = `mutation { ${field}${input ? `(input: { ${fields.join(' ')} })` : ''} { ${selection} userErrors { code } } }`;
  const { data, errors } = await gqlResponse(system.urls[calls++ % 2]!, query, {}, token);
  return { ...data?.[field], errorCode: errors[0]?.extensions?.code ?? data[field].userErrors[0]?.code };
}
const errorCodeOf = async (...args: Parameters<typeof call>) => (await call(...args)).errorCode;
const authenticate = (field: string, input: object) =>
  call(field, input, undefined, 'token user { id handle } newcomer { ticket handle name application }');
const database = () => system.node.readSide!.database;
const sql = (text: string) => database().query({ text });
const expireReauthentication = () => sql(`update starling.sessions set proved_at = coalesce(proved_at, created_at) - ${limits.proofMs}`);
const ageChallenges = (ms: number) => sql(`update starling.challenges set expires_at = expires_at - interval '${ms} milliseconds'`);
const loginMethodsOf = async (token: string) =>
  (await gql(system.urls[0], '{ waysIn { password provider passkeys { id } } }', {}, token)).waysIn;
const signUp = (handle: string) => register(system.urls[0], handle, password);
const options = async (field: string, token?: string): Promise<string> => (await call(field, undefined, token, 'options')).options;
const codeOf = async (token: string): Promise<string> => (await call('makeRecoveryCode', undefined, token, 'code')).code;
const secretOf = async (token: string): Promise<string> => (await call('makeLoginLink', undefined, token, 'url')).url.split('.').at(-1);

/** Returns a function that signs a login challenge with the new passkey. */
async function addPasskey(token: string) {
  const key = createAuthenticator();
  expect(
    await errorCodeOf('addPasskey', { credential: key.create(await options('beginPasskey', token), { origin }) }, token),
  ).toBeUndefined();
  return async (overrides = {}) => ({ credential: key.get(await options('beginPasskeyLogin'), { origin, ...overrides }) });
}

async function visit(sub: string, purpose = 'Login', token?: string) {
  const { url, ticket } = await call(`beginProvider${purpose}`, undefined, token, 'url ticket');
  return { ticket, answer: await provider.visit(url, sub) };
}
const logInWithProvider = async (sub: string) => authenticate('loginByProvider', await visit(sub));
const joinAs = async (sub: string, handle = sub, more = {}) =>
  authenticate('joinByProvider', { ticket: (await logInWithProvider(sub)).newcomer.ticket, handle, ...more });

test('undoing an email change removes the login methods added since, and an operator can remove all of them', async () => {
  const { token } = await signUp('robbed');
  const link = async (as: string) => expect(await errorCodeOf('linkProvider', await visit('robber', 'Link', as), as)).toBeUndefined();
  const newCode = async (as: string) => ({
    handle: 'robbed',
    code: (await call('makeRecoveryCode', undefined, as, 'code')).code,
    newPassword: password,
  });
  const own = await addPasskey(token);
  await smtp.addConfirmedAddress(system.urls[0], token, 'robbed@example.org');
  await sql(establishAddressesSql);
  await smtp.addConfirmedAddress(system.urls[0], token, 'robber@example.org');
  const [planted, code] = [await addPasskey(token), await newCode(token), await link(token)];

  const { resetToken } = await call('undoEmailChange', { token: (await smtp.next('robbed@example.org')).token }, undefined, 'resetToken');
  expect((await authenticate('loginByPasskey', await planted())).token).toBeNull();
  expect(await errorCodeOf('recoverAccount', code)).toBe('wrong-recovery-code');
  expect(await loginMethodsOf((await authenticate('loginByPasskey', await own())).token)).toMatchObject({
    password: false,
    provider: false,
  });

  const ownerToken = (await authenticate('resetPassword', { token: resetToken, password })).token;
  const [later] = [await newCode(ownerToken), await link(ownerToken)];
  const setPassword = async (more: object) => {
    const context = { signal: new AbortController().signal, report: () => undefined };
    await system.runOperation({ job: 'password', arguments: { handle: 'robbed', password, ...more } }, context);
    return (await authenticate('login', { handle: 'robbed', password })).token;
  };
  expect(await loginMethodsOf(await setPassword({}))).toMatchObject({ provider: true, passkeys: [{}] });
  const last = await setPassword({ endOtherWays: true });
  expect(await loginMethodsOf(last)).toEqual({ password: true, provider: false, passkeys: [] });
  expect(await errorCodeOf('recoverAccount', later)).toBe('wrong-recovery-code');
  expect(await gql(system.urls[0], '{ email { address } }', {}, last)).toEqual({ email: null });
});

test('an old session cannot change login methods until that same session reauthenticates', async () => {
  const { token } = await signUp('stale');
  const other = (await authenticate('login', { handle: 'stale', password })).token;
  await expireReauthentication();
  expect(await errorCodeOf('proveByPassword', { password: 'wrong' }, token)).toBe('wrong-credentials');
  expect(await errorCodeOf('proveByPassword', { password }, other)).toBeUndefined();
  for (const field of ['beginPasskey', 'makeRecoveryCode', 'makeLoginLink', 'removePassword', 'beginProviderLink', 'unlinkProvider'])
    expect(await errorCodeOf(field, undefined, token), field).toBe('proof-needed');
  for (const [field, input] of Object.entries({
    deleteAccount: {},
    removePasskey: { id: 'x' },
    changePassword: { newPassword: 'another one' },
  }))
    expect(await errorCodeOf(field, input, token), field).toBe('proof-needed');
  expect(await errorCodeOf('deleteAccount', {}, other)).toBeUndefined();
});

describe('a passkey', () => {
  test('logs in once per challenge, tolerates a decreasing counter, and stops working when removed', { tags: 'journey' }, async () => {
    const { token } = await signUp('key_once');
    const sign = await addPasskey(token);
    const signed = await sign({ counter: 9 });
    const both = await Promise.all([authenticate('loginByPasskey', signed), authenticate('loginByPasskey', signed)]);
    expect(new Set(both.map((each) => each.errorCode ?? each.user.handle))).toEqual(new Set(['key_once', 'wrong-credentials']));
    expect(await errorCodeOf('loginByPasskey', await sign({ counter: 3 }))).toBeUndefined();
    await call('removePasskey', (await loginMethodsOf(token)).passkeys[0], token);
    expect(await errorCodeOf('loginByPasskey', await sign())).toBe('wrong-credentials');
  });

  test('is rejected if it is from another origin, unverified, expired, altered or for another user', async () => {
    const [{ token }, other] = await Promise.all([signUp('key_wrong'), signUp('key_other')]);
    const sign = await addPasskey(token);
    const late = await sign();
    await ageChallenges(limits.challengeMs);
    expect(await errorCodeOf('loginByPasskey', late)).toBe('wrong-credentials');
    for (const overrides of [{ origin: 'https://other.test' }, { origin: `${origin}:444` }, { isVerified: false }])
      expect(await errorCodeOf('loginByPasskey', await sign(overrides))).toBe('wrong-credentials');
    const { signature } = JSON.parse(late.credential).response;
    for (const change of [{ signature }, { signature: null }, { userHandle: Buffer.from(other.userId).toString('base64url') }]) {
      const answer = JSON.parse((await sign()).credential);
      Object.assign(answer.response, change);
      expect(await errorCodeOf('loginByPasskey', { credential: JSON.stringify(answer) })).toBe('wrong-credentials');
    }
    for (const credential of ['null', '', '{"response":{}}'])
      expect(await errorCodeOf('loginByPasskey', { credential })).toBe('BAD_USER_INPUT');
    expect(await errorCodeOf('proveByPasskey', await sign(), other.token)).toBe('wrong-credentials');

    const create = async (at: string) => ({
      credential: createAuthenticator().create(await options('beginPasskey', token), { origin: at }),
    });
    expect(await errorCodeOf('addPasskey', await create('https://other.test'), token)).toBe('wrong-credentials');
    expect(await errorCodeOf('addPasskey', await create(origin), other.token)).toBe('wrong-credentials');
    expect(await errorCodeOf('addPasskey', { ...(await create(origin)), name: 'a\nb' }, token)).toBe('BAD_USER_INPUT');
    expect(await passkeyDomainWarnings(database(), origin)).toEqual([]);
    expect(await passkeyDomainWarnings(database(), 'https://moved.test')).toEqual([expect.stringContaining('created for social.test')]);
  });

  test('cannot be removed as the last login method, even by concurrent requests', async () => {
    const { token } = await signUp('key_last');
    expect(await errorCodeOf('removePassword', undefined, token)).toBe('last-way-in');
    await Promise.all([addPasskey(token), addPasskey(token)]);
    expect(await errorCodeOf('removePassword', undefined, token)).toBeUndefined();
    for (const tried of [password, '!'])
      expect(await errorCodeOf('login', { handle: 'key_last', password: tried })).toBe('wrong-credentials');
    const errorCodes = await Promise.all(
      (await loginMethodsOf(token)).passkeys.map((key: object) => errorCodeOf('removePasskey', key, token)),
    );
    expect(errorCodes.filter(Boolean)).toEqual(['last-way-in']);
  });

  test('triggers an email to the owner when it is added', async () => {
    const { token } = await signUp('key_told');
    await smtp.addConfirmedAddress(system.urls[0], token, 'told@example.org');
    await addPasskey(token);
    expect((await smtp.next('told@example.org')).subject).toContain('login method was added');
  });

  test('login has a limit on pending challenges per IP address', async () => {
    await options('beginPasskeyLogin');
    await sql(`insert into starling.challenges select int4send(n), asker, expires_at, content
      from (select * from starling.challenges order by expires_at desc limit 1) one, generate_series(1, ${limits.challengesPerAddressMax}) n`);
    expect(await errorCodeOf('beginPasskeyLogin')).toBe('RATE_LIMITED');
    await ageChallenges(limits.challengeMs);
    await options('beginPasskeyLogin');
    expect(await sql('select from starling.challenges')).toHaveLength(1);
  });
});

test('only the latest recovery code works, once; it ends all sessions, and guesses are rate limited', async () => {
  const { token } = await signUp('lost');
  const [former, code] = [await codeOf(token), await codeOf(token)];
  const recover = (typed: string, handle = '@Lost', newPassword = 'a new password') =>
    errorCodeOf('recoverAccount', { handle, code: typed, newPassword });
  expect(await recover(former)).toBe('wrong-recovery-code');
  expect(await recover(code, 'lost', 'short')).toBe('password-too-short');
  const typed = code.toLowerCase().replaceAll('-', ' ');
  expect((await Promise.all([recover(typed), recover(typed)])).filter(Boolean)).toEqual(['wrong-recovery-code']);
  await expect.poll(() => errorCodeOf('beginPasskeyProof', undefined, token)).toBe('UNAUTHENTICATED');
  expect(await errorCodeOf('login', { handle: 'lost', password: 'a new password' })).toBeUndefined();
  for (let attempt = 0; attempt < limits.logInAttemptsPerHandleMax; attempt++)
    expect(await recover(code, 'unknown')).toBe('wrong-recovery-code');
  expect(await recover(code, 'unknown')).toBe('RATE_LIMITED');
});

test('a login link works once, only for its own user, until it expires or its session ends', async () => {
  const [{ token }] = await Promise.all([signUp('linker'), signUp('bystander')]);
  const use = (secret: string, handle = 'linker') => errorCodeOf('loginByLink', { handle, secret });
  const [first, late] = [await secretOf(token), await secretOf(token)];
  expect([await use(first), await use(first)]).toEqual([undefined, 'login-expired']);
  await ageChallenges(limits.logInLinkMs);
  expect(await use(late)).toBe('login-expired');
  expect(await use(await secretOf(token), 'bystander')).toBe('login-expired');
  expect(await use(JSON.parse(await options('beginPasskey', token)).challenge)).toBe('login-expired');
  const last = await secretOf(token);
  await call('logout', undefined, token);
  expect(await use(last)).toBe('login-expired');
});

describe('logging in with the identity provider', () => {
  test('suggests a handle, and cannot be unlinked until the account has a password', { tags: 'journey' }, async () => {
    expect((await logInWithProvider('sato')).newcomer).toMatchObject({ handle: null, name: null });
    const { ticket, handle, name } = (await logInWithProvider('maria')).newcomer;
    expect([handle, name]).toEqual(['maria_jo', 'María Jo']);
    const { token } = await authenticate('joinByProvider', { ticket, handle, name });
    expect(await errorCodeOf('joinByProvider', { ticket, handle: 'maria_again' })).toBe('login-expired');
    expect((await logInWithProvider('maria')).user.handle).toBe(handle);
    expect(await errorCodeOf('unlinkProvider', undefined, token)).toBe('last-way-in');
    await expireReauthentication();
    expect(await errorCodeOf('proveByProvider', await visit('sato', 'Proof', token), token)).toBe('provider-refused');
    expect(await errorCodeOf('linkProvider', await visit('sato', 'Proof', token), token)).toBe('login-expired');
    await call('proveByProvider', await visit('maria', 'Proof', token), token);
    expect(await errorCodeOf('changePassword', { newPassword: password }, token)).toBeUndefined();
    expect(await errorCodeOf('unlinkProvider', undefined, token)).toBeUndefined();
    expect((await logInWithProvider('maria')).token).toBeNull();
  });

  test('never grants an existing account because of a matching email address or handle', async () => {
    const { token } = await signUp('resident');
    await smtp.addConfirmedAddress(system.urls[0], token, identities.double.email);
    const { newcomer } = await logInWithProvider('double');
    expect(newcomer.handle).toBe('resident2');
    expect((await logInWithProvider('boss')).newcomer.handle).toBe('the_boss2');
    const join = (handle: string) => errorCodeOf('joinByProvider', { ticket: newcomer.ticket, handle });
    expect([await join('resident'), await join('the_boss'), await join('resident2')]).toEqual(['handle-taken', 'handle-taken', undefined]);
    expect(await errorCodeOf('linkProvider', await visit('double', 'Link', token), token)).toBe('identity-taken');
    expect((await loginMethodsOf(token)).provider).toBe(false);
  });

  test('accepts an unaltered response once, and only with its own ticket', async () => {
    const [one, other] = [await visit('a'), await visit('b')];
    expect(await errorCodeOf('loginByProvider', { ...one, ticket: other.ticket })).toBe('provider-refused');
    expect((await Promise.all([errorCodeOf('loginByProvider', one), errorCodeOf('loginByProvider', one)])).filter(Boolean)).toEqual([
      'login-expired',
    ]);
    for (const alter of [() => '', (text: string) => text.replace('code=', 'code=x'), (text: string) => text.replace('iss=', 'iss=x')]) {
      const { ticket, answer } = await visit('a');
      expect(await errorCodeOf('loginByProvider', { ticket, answer: alter(answer) })).toBe('provider-refused');
    }
    expect(await errorCodeOf('beginProviderLogin', { redirectUri: 'https://other.test/' })).toBe('BAD_USER_INPUT');
  });

  test('respects the registration mode', async () => {
    const errorCodes = { CLOSED: 'registration-closed', INVITED: 'invitation-needed', APPROVAL: 'application-pending' } as const;
    for (const mode of ['CLOSED', 'INVITED', 'APPROVAL'] as const) {
      await system.setRegistration(mode);
      expect((await joinAs('pupil', 'pupil', { reason: 'Class 7' })).errorCode).toBe(errorCodes[mode]);
    }
    await system.setRegistration('OPEN');
    expect((await logInWithProvider('pupil')).newcomer.application).toBe('waiting');
    expect((await joinAs('another', 'pupil')).errorCode).toBe('handle-taken');
  });

  test('fails during an outage of the provider, and recovers afterward', async () => {
    const callback = await visit('a');
    provider.goOffline();
    expect(await errorCodeOf('loginByProvider', callback)).toBe('OVERLOADED');
    expect([await errorCodeOf('beginProviderLogin'), await errorCodeOf('beginProviderLogin')]).toContain('OVERLOADED');
    await signUp('meanwhile');
    provider.open(`${origin}/provider`);
    expect((await logInWithProvider('a')).errorCode).toBeUndefined();
  });

  test.each(['https://id.test', 'http://a:hush@id.test', 'https://a:hush%@id.test', 'https://a:hush@id.test?join=yes'])(
    'rejects the setting %s without revealing the secret',
    (text) => expect(() => parseProviderAddress(text)).toThrow(/^(?!.*hush).*(?:https|join=always)/),
  );
});

test('all login methods survive a replay, reject a suspended account, and are deleted with the account', async () => {
  const { token, user } = await joinAs('all_ways');
  const [sign, code, secret] = [await addPasskey(token), await codeOf(token), await secretOf(token)];
  const quiet = { signal: new AbortController().signal, report: () => undefined };
  await system.runOperation({ job: 'replay', arguments: {} }, quiet);
  const tryAll = async () =>
    [
      await authenticate('loginByPasskey', await sign()),
      await logInWithProvider('all_ways'),
      await authenticate('recoverAccount', { handle: 'all_ways', code, newPassword: password }),
      await authenticate('loginByLink', { handle: 'all_ways', secret }),
    ].map((result) => result.token ?? result.errorCode);

  await system.node.commands.send(user.id as UserId, { type: 'SuspendAccount', byOperator: true });
  expect(await tryAll()).toEqual(['account-suspended', 'account-suspended', 'account-suspended', 'login-expired']);
  await system.node.commands.send(user.id as UserId, { type: 'DeleteAccount', byOperator: true });
  expect(await tryAll()).toEqual(['wrong-credentials', undefined, 'wrong-recovery-code', 'login-expired']);
  for (const table of ['passkeys', 'identities', 'recovery_codes'])
    expect(await sql(`select from ${live}.${table} where user_id = '${user.id}'`)).toEqual([]);
  const { faults } = await verifySystem({ log: system.node.log, database: database() }, { sample: { users: 1, seed: 1 } }, quiet);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
