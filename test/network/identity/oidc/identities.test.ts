import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { userIdOf } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { startIdentityProvider, type TestProvider } from '../../../support/identity-provider.ts';
import { eventually } from '../../../support/wait-for.ts';
import { clientOf, input } from '../../../support/system-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

const publicUrl = 'https://social.test';
let provider: TestProvider;
let system: WholeSystem;
let boss: string;
const { mutate, outcome, query, sql, job, signUp, createUser } = clientOf(() => system);

beforeAll(async () => {
  provider = await startIdentityProvider();
  provider.open(`${publicUrl}/provider`);
  system = await startWholeSystem({ secondGateway: true, oidc: provider.address, publicUrl, operators: 'boss' });
  boss = await createUser('boss');
});
afterAll(async () => {
  await system?.stop();
  await provider.close();
});

/** Returns the argument for the mutation that finishes the flow. */
async function visit(sub: string, purpose = 'Login', token?: string, authTime?: number): Promise<string> {
  const { url, ticket } = await mutate(`beginProvider${purpose}`, token, 'url ticket');
  return input({ ticket, answer: await provider.visit(url, sub, authTime) });
}
const logInWithProvider = async (sub: string, authTime?: number) =>
  mutate(`loginByProvider(${await visit(sub, 'Login', undefined, authTime)})`, undefined, 'token logoutUrl newcomer { ticket }');
const ticketOf = async (sub: string): Promise<string> => (await logInWithProvider(sub)).newcomer.ticket;
const join = (ticket: string, handle: string) => outcome(`joinByProvider(${input({ ticket, handle, reason: 'Birds' })})`);

describe('one identity', () => {
  test('creates only one account, even with several tickets on two gateways at once', async () => {
    const tickets = [await ticketOf('racer'), await ticketOf('racer')];
    const outcomes = await Promise.all(Array.from({ length: 8 }, (_, n) => join(tickets[n % 2]!, `racer${n}`)));
    expect(outcomes.filter((each) => each !== 'identity-taken' && each !== 'login-expired')).toEqual(['ok']);
  });

  test('is linked to only one of eight accounts that try concurrently', async () => {
    const tokens = await Promise.all(Array.from({ length: 8 }, (_, n) => signUp(`linker${n}`)));
    const visits = await Promise.all(tokens.map((token) => visit('shared', 'Link', token)));
    const outcomes = await Promise.all(tokens.map((token, n) => outcome(`linkProvider(${visits[n]})`, token)));
    expect(outcomes.filter((each) => each !== 'identity-taken')).toEqual(['ok']);
  });

  test('is not a login method for a second account that an earlier release linked to it', async () => {
    const [, token] = [await signUp('first'), await signUp('second')];
    const { commands, log } = system.node;
    for (const handle of ['first', 'second'])
      await commands.send(userIdOf(handle as AccountKey, log.namespace), { type: 'LinkIdentity', identity: 'a'.repeat(43) });
    expect((await query('{ waysIn { provider } }', token)).waysIn.provider).toBe(false);
    expect(await outcome('removePassword', token)).toBe('last-way-in');
  });

  test('files only one application, and duplicates from an earlier release create only one account', async ({ onTestFinished }) => {
    await outcome('setJoining(way: APPROVAL)', boss);
    onTestFinished(async () => void (await outcome('setJoining(way: OPEN)', boss)));
    const pending = async (): Promise<{ id: string }[]> => (await query('{ applications { id } }', boss)).applications;
    const ticket = await ticketOf('pupil');
    expect(await Promise.all([1, 2, 3].map((n) => join(ticket, `pupil${n}`)))).toEqual(Array(3).fill('application-pending'));
    expect(await pending()).toHaveLength(1);

    await sql(`insert into starling.applications select copy.* from starling.applications one, jsonb_populate_record(one,
      jsonb_build_object('handle', 'twin', 'id', gen_random_uuid(), 'command', one.command || '{"handle": "twin"}')) copy`);
    const outcomes = await Promise.all((await pending()).map(({ id }) => outcome(`approveApplication(id: "${id}")`, boss)));
    expect([outcomes.toSorted(), await pending()]).toEqual([['identity-taken', 'ok'], []]);
  });
});

describe('an old session at the provider', () => {
  const lastMonth = Math.floor(Date.now() / 1_000) - 30 * 86_400;
  beforeAll(async () => void (await join(await ticketOf('idle'), 'idle')));

  test('does not reauthenticate, even if the browser drops the parameters', async () => {
    const { token } = await logInWithProvider('idle');
    const { url, ticket } = await mutate('beginProviderProof', token, 'url ticket');
    const answer = await provider.visit(url.replaceAll(/&(?:prompt|max_age)=\w+/g, ''), 'idle', lastMonth);
    expect(await outcome(`proveByProvider(${input({ ticket, answer })})`, token)).toBe('provider-refused');
    expect(url).toContain('max_age=300');
  });

  test('logs in, but sensitive changes need reauthentication', async () => {
    const { token } = await logInWithProvider('idle', lastMonth);
    expect(await outcome('makeRecoveryCode', token)).toBe('proof-needed');
    await outcome(`proveByProvider(${await visit('idle', 'Proof', token)})`, token);
    expect(await outcome('makeRecoveryCode', token)).toBe('ok');
  });
});

test('the logout URL has an id_token_hint that the provider accepts', async () => {
  const { logoutUrl } = await logInWithProvider('leaver');
  expect(logoutUrl).toContain('id_token_hint=ey');
  expect((await fetch(logoutUrl)).status).toBe(200);
});

describe('the status (with a stub in place of the failing provider)', () => {
  const warnings = async () => ((await job('status')) as { warnings: string[] }).warnings.join('\n');
  const untilReported = (text: string) =>
    eventually(async () => (await warnings()).includes(text), `the status includes ${text}`, 10_000, 100);
  const respond = (status: number, body: object, headers = {}) =>
    provider.respondWith(
      (_, response) => void response.writeHead(status, { 'content-type': 'application/json', ...headers }).end(JSON.stringify(body)),
    );

  test.each([
    ['The secret has expired', 400, {}],
    ['The secret is unknown', 401, { 'www-authenticate': 'Basic realm="id"' }],
    ['Down for maintenance', 503, {}],
  ])('reports the provider’s error "%s"', async (description, status, headers) => {
    provider.open(`${publicUrl}/provider`);
    await visit('anyone');
    const returned = await visit('anyone');
    respond(status, { error: 'invalid_client', error_description: description }, headers);
    expect(await outcome(`loginByProvider(${returned})`)).toBe('OVERLOADED');
    await untilReported(description);
  });

  test('names both issuers when they differ, and recovers with the next login', async () => {
    respond(200, { issuer: `${provider.url}/realm/` });
    expect([await outcome('beginProviderLogin'), await outcome('beginProviderLogin')]).toContain('OVERLOADED');
    await untilReported(`"${provider.url}/", but the provider reports "${provider.url}/realm/"`);
    expect(await system.node.metrics.text()).toContain('starling_dependency_failing{dependency="identity-provider"} 1');
    provider.open(`${publicUrl}/provider`);
    await logInWithProvider('anyone');
    await eventually(async () => (await warnings()) === '', 'the status has recovered', 10_000, 100);
  });
});
