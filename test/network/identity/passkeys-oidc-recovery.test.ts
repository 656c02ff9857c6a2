import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { limits } from '../../../src/config/limits.ts';
import { parseProviderAddress } from '../../../src/config/addresses/provider-address.ts';
import { live } from '../../../src/network/model/live-schema.ts';
import { passkeyDomainWarnings } from '../../../src/network/identity/passkeys/queries.ts';
import { makeAuthenticator } from '../../support/authenticator.ts';
import { gql, gqlAnswer, register } from '../../support/graphql-client.ts';
import { startIdentityProvider } from '../../support/identity-provider.ts';
import type { TestProvider } from '../../support/identity-provider.ts';
import { startSmtpServer } from '../../support/smtp-server.ts';
import type { SmtpServer } from '../../support/smtp-server.ts';
import { startWholeSystem } from '../../support/whole-system.ts';
import type { WholeSystem } from '../../support/whole-system.ts';

const origin = 'https://social.test';
const password = 'correct horse';
const people = {
  maria: { email: 'maría.jo@uni.test', name: 'María Jo' },
  sato: { preferred_username: '佐藤', name: '佐藤\u202E\0' },
  double: { preferred_username: 'Resident', email: 'resident@example.org', email_verified: true },
  boss: { preferred_username: 'the_boss' },
};

let system: WholeSystem;
let provider: TestProvider;
let smtp: SmtpServer;
beforeAll(async () => {
  [provider, smtp] = await Promise.all([startIdentityProvider(people), startSmtpServer()]);
  system = await startWholeSystem({ ...smtp.settings, livedIn: true, oidc: provider.address, publicUrl: origin, operators: 'the_boss' });
  provider.open(`${origin}/provider`);
});
afterAll(async () => {
  await system?.stop();
  await Promise.all([provider?.close(), smtp?.stop()]);
});

let calls = 0;
/** Each call goes to the other gateway. `no`: the code of a refusal or an error. */
async function call(field: string, input?: object, token?: string, wanted = '') {
  const fields = Object.entries(input ?? {}).map(([name, value]) => `${name}: ${JSON.stringify(value)}`);
  const query = `mutation { ${field}${input ? `(input: { ${fields.join(' ')} })` : ''} { ${wanted} userErrors { code } } }`;
  const { data, errors } = await gqlAnswer(system.urls[calls++ % 2]!, query, {}, token);
  return { ...data?.[field], no: errors[0]?.extensions?.code ?? data[field].userErrors[0]?.code };
}
const no = async (...asked: Parameters<typeof call>) => (await call(...asked)).no;
const enter = (field: string, input: object) =>
  call(field, input, undefined, 'token user { id handle } newcomer { ticket handle name application }');
const database = () => system.node.readSide!.database;
const sql = (text: string) => database().query({ text });
const ageProofs = () => sql(`update starling.sessions set proved_at = coalesce(proved_at, created_at) - ${limits.proofMs}`);
const ageChallenges = (ms: number) => sql(`update starling.challenges set expires_at = expires_at - interval '${ms} milliseconds'`);
const waysOf = async (token: string) => (await gql(system.urls[0], '{ waysIn { password provider passkeys { id } } }', {}, token)).waysIn;
const person = (handle: string) => register(system.urls[0], handle, password);
const options = async (field: string, token?: string): Promise<string> => (await call(field, undefined, token, 'options')).options;
const codeOf = async (token: string): Promise<string> => (await call('makeRecoveryCode', undefined, token, 'code')).code;
const secretOf = async (token: string): Promise<string> => (await call('makeLoginLink', undefined, token, 'url')).url.split('.').at(-1);

/** Returns what signs with it. */
async function addPasskey(token: string) {
  const key = makeAuthenticator();
  expect(await no('addPasskey', { credential: key.create(await options('beginPasskey', token), { origin }) }, token)).toBeUndefined();
  return async (conduct = {}) => ({ credential: key.get(await options('beginPasskeyLogin'), { origin, ...conduct }) });
}

async function visit(sub: string, purpose = 'Login', token?: string) {
  const { url, ticket } = await call(`beginProvider${purpose}`, undefined, token, 'url ticket');
  return { ticket, answer: await provider.visit(url, sub) };
}
const arrive = async (sub: string) => enter('loginByProvider', await visit(sub));
const joinAs = async (sub: string, handle = sub, more = {}) =>
  enter('joinByProvider', { ticket: (await arrive(sub)).newcomer.ticket, handle, ...more });

test('the undo of an address ends the ways in that came since, and an operator can end all', async () => {
  const { token } = await person('robbed');
  const link = async (as: string) => expect(await no('linkProvider', await visit('robber', 'Link', as), as)).toBeUndefined();
  const newCode = async (as: string) => ({
    handle: 'robbed',
    code: (await call('makeRecoveryCode', undefined, as, 'code')).code,
    newPassword: password,
  });
  const own = await addPasskey(token);
  await smtp.giveAddress(system.urls[0], token, 'robbed@example.org');
  await sql(`update starling.addresses set trusted_since = now() - interval '1 day'`);
  await smtp.giveAddress(system.urls[0], token, 'robber@example.org');
  const [planted, code] = [await addPasskey(token), await newCode(token), await link(token)];

  const { resetToken } = await call('undoEmailChange', { token: (await smtp.next('robbed@example.org')).token }, undefined, 'resetToken');
  expect((await enter('loginByPasskey', await planted())).token).toBeNull();
  expect(await no('recoverAccount', code)).toBe('wrong-recovery-code');
  expect(await waysOf((await enter('loginByPasskey', await own())).token)).toMatchObject({ password: false, provider: false });

  const back = (await enter('resetPassword', { token: resetToken, password })).token;
  const [later] = [await newCode(back), await link(back)];
  const givePassword = async (more: object) => {
    const context = { signal: new AbortController().signal, report: () => undefined };
    await system.runJob({ job: 'password', arguments: { handle: 'robbed', password, ...more } }, context);
    return (await enter('login', { handle: 'robbed', password })).token;
  };
  expect(await waysOf(await givePassword({}))).toMatchObject({ provider: true, passkeys: [{}] });
  const last = await givePassword({ endOtherWays: true });
  expect(await waysOf(last)).toEqual({ password: true, provider: false, passkeys: [] });
  expect(await no('recoverAccount', later)).toBe('wrong-recovery-code');
  expect(await gql(system.urls[0], '{ email { address } }', {}, last)).toEqual({ email: null });
});

test('an old session changes no way in, until that very session has a proof', async () => {
  const { token } = await person('stale');
  const other = (await enter('login', { handle: 'stale', password })).token;
  await ageProofs();
  expect(await no('proveByPassword', { password: 'wrong' }, token)).toBe('wrong-credentials');
  expect(await no('proveByPassword', { password }, other)).toBeUndefined();
  for (const field of ['beginPasskey', 'makeRecoveryCode', 'makeLoginLink', 'removePassword', 'beginProviderLink', 'unlinkProvider'])
    expect(await no(field, undefined, token), field).toBe('proof-needed');
  for (const [field, input] of Object.entries({
    deleteAccount: {},
    removePasskey: { id: 'x' },
    changePassword: { newPassword: 'another one' },
  }))
    expect(await no(field, input, token), field).toBe('proof-needed');
  expect(await no('deleteAccount', {}, other)).toBeUndefined();
});

describe('a passkey', () => {
  test('logs in once for each challenge, also with a counter that falls, and not when it is removed', async () => {
    const { token } = await person('key_once');
    const sign = await addPasskey(token);
    const signed = await sign({ counter: 9 });
    const both = await Promise.all([enter('loginByPasskey', signed), enter('loginByPasskey', signed)]);
    expect(new Set(both.map((each) => each.no ?? each.user.handle))).toEqual(new Set(['key_once', 'wrong-credentials']));
    expect(await no('loginByPasskey', await sign({ counter: 3 }))).toBeUndefined();
    await call('removePasskey', (await waysOf(token)).passkeys[0], token);
    expect(await no('loginByPasskey', await sign())).toBe('wrong-credentials');
  });

  test('is refused from another site, unverified, late, altered, or for somebody else', async () => {
    const [{ token }, other] = await Promise.all([person('key_wrong'), person('key_other')]);
    const sign = await addPasskey(token);
    const late = await sign();
    await ageChallenges(limits.challengeMs);
    expect(await no('loginByPasskey', late)).toBe('wrong-credentials');
    for (const conduct of [{ origin: 'https://other.test' }, { origin: `${origin}:444` }, { isVerified: false }])
      expect(await no('loginByPasskey', await sign(conduct))).toBe('wrong-credentials');
    const { signature } = JSON.parse(late.credential).response;
    for (const change of [{ signature }, { signature: null }, { userHandle: Buffer.from(other.userId).toString('base64url') }]) {
      const answer = JSON.parse((await sign()).credential);
      Object.assign(answer.response, change);
      expect(await no('loginByPasskey', { credential: JSON.stringify(answer) })).toBe('wrong-credentials');
    }
    for (const credential of ['null', '', '{"response":{}}']) expect(await no('loginByPasskey', { credential })).toBe('BAD_USER_INPUT');
    expect(await no('proveByPasskey', await sign(), other.token)).toBe('wrong-credentials');

    const create = async (at: string) => ({ credential: makeAuthenticator().create(await options('beginPasskey', token), { origin: at }) });
    expect(await no('addPasskey', await create('https://other.test'), token)).toBe('wrong-credentials');
    expect(await no('addPasskey', await create(origin), other.token)).toBe('wrong-credentials');
    expect(await no('addPasskey', { ...(await create(origin)), name: 'a\nb' }, token)).toBe('BAD_USER_INPUT');
    expect(await passkeyDomainWarnings(database(), origin)).toEqual([]);
    expect(await passkeyDomainWarnings(database(), 'https://moved.test')).toEqual([expect.stringContaining('created for social.test')]);
  });

  test('stays as the last way in, also when all are removed at once', async () => {
    const { token } = await person('key_last');
    expect(await no('removePassword', undefined, token)).toBe('last-way-in');
    await Promise.all([addPasskey(token), addPasskey(token)]);
    expect(await no('removePassword', undefined, token)).toBeUndefined();
    for (const tried of [password, '!']) expect(await no('login', { handle: 'key_last', password: tried })).toBe('wrong-credentials');
    const refusals = await Promise.all((await waysOf(token)).passkeys.map((key: object) => no('removePasskey', key, token)));
    expect(refusals.filter(Boolean)).toEqual(['last-way-in']);
  });

  test('is told to the owner by mail', async () => {
    const { token } = await person('key_told');
    await smtp.giveAddress(system.urls[0], token, 'told@example.org');
    await addPasskey(token);
    expect((await smtp.next('told@example.org')).subject).toContain('login method was added');
  });

  test('costs a limited number of rows before it is shown', async () => {
    await options('beginPasskeyLogin');
    await sql(`insert into starling.challenges select int4send(n), asker, expires_at, content
      from (select * from starling.challenges order by expires_at desc limit 1) one, generate_series(1, ${limits.challengesPerAddressMax}) n`);
    expect(await no('beginPasskeyLogin')).toBe('RATE_LIMITED');
    await ageChallenges(limits.challengeMs);
    await options('beginPasskeyLogin');
    expect(await sql('select from starling.challenges')).toHaveLength(1);
  });
});

test('the newest recovery code sets a password once and ends all sessions; guesses are limited', async () => {
  const { token } = await person('lost');
  const [former, code] = [await codeOf(token), await codeOf(token)];
  const recover = (typed: string, handle = '@Lost', newPassword = 'a new password') =>
    no('recoverAccount', { handle, code: typed, newPassword });
  expect(await recover(former)).toBe('wrong-recovery-code');
  expect(await recover(code, 'lost', 'short')).toBe('password-too-short');
  const typed = code.toLowerCase().replaceAll('-', ' ');
  expect((await Promise.all([recover(typed), recover(typed)])).filter(Boolean)).toEqual(['wrong-recovery-code']);
  await expect.poll(() => no('beginPasskeyProof', undefined, token)).toBe('UNAUTHENTICATED');
  expect(await no('login', { handle: 'lost', password: 'a new password' })).toBeUndefined();
  for (let tries = 0; tries < limits.logInAttemptsPerHandleMax; tries++) expect(await recover(code, 'unknown')).toBe('wrong-recovery-code');
  expect(await recover(code, 'unknown')).toBe('RATE_LIMITED');
});

test('a link logs in once, in time, as whom it names, while its session lasts', async () => {
  const [{ token }] = await Promise.all([person('linker'), person('bystander')]);
  const use = (secret: string, handle = 'linker') => no('loginByLink', { handle, secret });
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

describe('the provider', () => {
  test('proposes a handle, and is the last way in until there is a password', async () => {
    expect((await arrive('sato')).newcomer).toMatchObject({ handle: null, name: null });
    const { ticket, handle, name } = (await arrive('maria')).newcomer;
    expect([handle, name]).toEqual(['maria_jo', 'María Jo']);
    const { token } = await enter('joinByProvider', { ticket, handle, name });
    expect(await no('joinByProvider', { ticket, handle: 'maria_again' })).toBe('login-expired');
    expect((await arrive('maria')).user.handle).toBe(handle);
    expect(await no('unlinkProvider', undefined, token)).toBe('last-way-in');
    await ageProofs();
    expect(await no('proveByProvider', await visit('sato', 'Proof', token), token)).toBe('provider-refused');
    expect(await no('linkProvider', await visit('sato', 'Proof', token), token)).toBe('login-expired');
    await call('proveByProvider', await visit('maria', 'Proof', token), token);
    expect(await no('changePassword', { newPassword: password }, token)).toBeUndefined();
    expect(await no('unlinkProvider', undefined, token)).toBeUndefined();
    expect((await arrive('maria')).token).toBeNull();
  });

  test('gives nobody an account by its address or handle', async () => {
    const { token } = await person('resident');
    await smtp.giveAddress(system.urls[0], token, people.double.email);
    const { newcomer } = await arrive('double');
    expect(newcomer.handle).toBe('resident2');
    expect((await arrive('boss')).newcomer.handle).toBe('the_boss2');
    const join = (handle: string) => no('joinByProvider', { ticket: newcomer.ticket, handle });
    expect([await join('resident'), await join('the_boss'), await join('resident2')]).toEqual(['handle-taken', 'handle-taken', undefined]);
    expect(await no('linkProvider', await visit('double', 'Link', token), token)).toBe('identity-taken');
    expect((await waysOf(token)).provider).toBe(false);
  });

  test('answers once, to whoever has asked', async () => {
    const [one, other] = [await visit('a'), await visit('b')];
    expect(await no('loginByProvider', { ...one, ticket: other.ticket })).toBe('provider-refused');
    expect((await Promise.all([no('loginByProvider', one), no('loginByProvider', one)])).filter(Boolean)).toEqual(['login-expired']);
    for (const alter of [() => '', (text: string) => text.replace('code=', 'code=x'), (text: string) => text.replace('iss=', 'iss=x')]) {
      const { ticket, answer } = await visit('a');
      expect(await no('loginByProvider', { ticket, answer: alter(answer) })).toBe('provider-refused');
    }
    expect(await no('beginProviderLogin', { redirectUri: 'https://other.test/' })).toBe('BAD_USER_INPUT');
  });

  test('obeys the way of joining', async () => {
    const refusals = { CLOSED: 'registration-closed', INVITED: 'invitation-needed', APPROVAL: 'application-pending' } as const;
    for (const way of ['CLOSED', 'INVITED', 'APPROVAL'] as const) {
      await system.setRegistration(way);
      expect((await joinAs('pupil', 'pupil', { reason: 'Class 7' })).no).toBe(refusals[way]);
    }
    await system.setRegistration('OPEN');
    expect((await arrive('pupil')).newcomer.application).toBe('waiting');
    expect((await joinAs('another', 'pupil')).no).toBe('handle-taken');
  });

  test('may go away and come back', async () => {
    const answered = await visit('a');
    provider.goAway();
    expect(await no('loginByProvider', answered)).toBe('OVERLOADED');
    expect([await no('beginProviderLogin'), await no('beginProviderLogin')]).toContain('OVERLOADED');
    await person('meanwhile');
    provider.open(`${origin}/provider`);
    expect((await arrive('a')).no).toBeUndefined();
  });

  test.each(['https://id.test', 'http://a:hush@id.test', 'https://a:hush%@id.test', 'https://a:hush@id.test?join=yes'])(
    'is not set by %s',
    (text) => expect(() => parseProviderAddress(text)).toThrow(/^(?!.*hush).*(?:https|join=always)/),
  );
});

test('all ways outlive a replay, give the suspended no session, and leave with the account', async () => {
  const { token, user } = await joinAs('all_ways');
  const [sign, code, secret] = [await addPasskey(token), await codeOf(token), await secretOf(token)];
  const quiet = { signal: new AbortController().signal, report: () => undefined };
  await system.runJob({ job: 'replay', arguments: {} }, quiet);
  const tryAll = async () =>
    [
      await enter('loginByPasskey', await sign()),
      await arrive('all_ways'),
      await enter('recoverAccount', { handle: 'all_ways', code, newPassword: password }),
      await enter('loginByLink', { handle: 'all_ways', secret }),
    ].map((answer) => answer.token ?? answer.no);

  await system.node.commands.send(user.id as UserId, { type: 'SuspendAccount', byOperator: true });
  expect(await tryAll()).toEqual(['account-suspended', 'account-suspended', 'account-suspended', 'login-expired']);
  await system.node.commands.send(user.id as UserId, { type: 'DeleteAccount', byOperator: true });
  expect(await tryAll()).toEqual(['wrong-credentials', undefined, 'wrong-recovery-code', 'login-expired']);
  for (const table of ['passkeys', 'identities', 'recovery_codes'])
    expect(await sql(`select from ${live}.${table} where user_id = '${user.id}'`)).toEqual([]);
  const { faults } = await verifySystem({ log: system.node.log, database: database() }, { sample: { users: 1, seed: 1 } }, quiet);
  expect(faults.filter(({ count }) => count > 0)).toEqual([]);
});
