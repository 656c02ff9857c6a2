import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { gqlResponse } from '../../../support/graphql-client.ts';
import { newApp } from '../../../support/oauth-app.ts';
import { startSmtpServer, type SmtpServer } from '../../../support/smtp-server.ts';
import { eventually } from '../../../support/wait-for.ts';
import { clientOf, input, password } from '../../../support/system-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let smtp: SmtpServer;
let system: WholeSystem;
let boss: string;
const { url, mutate, outcome, query, sql, logIn, signUp, createUser } = clientOf(() => system);

beforeAll(async () => {
  smtp = await startSmtpServer();
  system = await startWholeSystem({ secondGateway: true, ...smtp.settings, operators: 'boss' });
  boss = await createUser('boss');
});
afterAll(async () => {
  await system?.stop();
  await smtp.stop();
});

async function signUpWithEmail(handle: string, address = `${handle}@example.org`): Promise<string> {
  const token = await signUp(handle);
  await smtp.addConfirmedAddress(url(), token, address);
  return token;
}

async function emailsTo(address: string): Promise<string[]> {
  await eventually(async () => (await sql('select from starling.mails')).length === 0, 'the email queue is empty', 20_000);
  return smtp.unreadOf(address).map(({ text }) => text);
}

describe('a security notice', () => {
  test('reports a password change once, even if the request is repeated', async () => {
    const token = await signUpWithEmail('changer');
    const change = `changePassword(${input({ newPassword: 'another password', commandId: 'once' })})`;
    expect([await outcome(change, token), await outcome(change, token)]).toEqual(['ok', 'ok']);
    expect(await emailsTo('changer@example.org')).toEqual([expect.stringContaining('was changed, and all other sessions')]);
  });

  test('reports the use of a recovery code', async () => {
    const { code } = await mutate('makeRecoveryCode', await signUpWithEmail('lost'), 'code');
    await outcome(`recoverAccount(${input({ handle: 'lost', code, newPassword: password })})`);
    expect(await emailsTo('lost@example.org')).toContainEqual(expect.stringContaining('Your recovery code was used.'));
  });

  test('names an authorized app', async () => {
    await (await newApp(url())).allow(await signUpWithEmail('mobile'));
    expect(await emailsTo('mobile@example.org')).toEqual([expect.stringContaining('Perch')]);
  });

  test('is sent at most three times an hour for each kind', async () => {
    const token = await signUpWithEmail('eager');
    for (let count = 0; count < 5; count++) expect(await outcome('makeRecoveryCode', token)).toBe('ok');
    expect(await emailsTo('eager@example.org')).toHaveLength(3);
    await outcome(`changePassword(${input({ newPassword: password })})`, token);
    expect(await emailsTo('eager@example.org')).toHaveLength(4);
  });
});

test('login accepts a confirmed email address that one account uses, and limits guesses', async () => {
  const attempt = (handle: string, typed = password) => outcome(`login(${input({ handle, password: typed })})`);
  await signUpWithEmail('iris');
  expect(await attempt(' Iris@Example.org ')).toBe('ok');
  for (const handle of ['twin1', 'twin2']) await signUpWithEmail(handle, 'twins@example.org');
  await outcome(`register(${input({ handle: 'hasty', password, email: 'hasty@example.org' })})`);
  for (const name of ['twins', 'hasty', 'nobody']) expect(await attempt(`${name}@example.org`)).toBe('wrong-credentials');
  for (let guess = 0; guess < limits.logInAttemptsPerHandleMax; guess++)
    expect(await attempt('iris@example.org', 'wrong')).toBe('wrong-credentials');
  expect([await attempt('İRIS@example.org'), await attempt('iris')]).toEqual(['RATE_LIMITED', 'ok']);
});

test('sign-up sends no email once the client’s IP address is over its limit, and leaves the email address unconfirmed', async () => {
  await outcome('requestPasswordReset(input: { account: "nobody" })');
  await sql('update starling.mail_counts set count = $1', limits.mailsPerClientMax);
  const { token } = await mutate(`register(${input({ handle: 'late', password, email: 'box+1@example.org' })})`, undefined, 'token');
  expect(await emailsTo('box+1@example.org')).toEqual([]);
  expect(await query('{ unconfirmedEmail { address } }', token)).toEqual({ unconfirmedEmail: { address: 'box+1@example.org' } });
});

describe('unfinished anonymous logins', () => {
  test('cannot be multiplied with aliases', async () => {
    await sql('delete from starling.challenges');
    await gqlResponse(url(), `mutation { ${Array.from({ length: 30 }, (_, n) => `a${n}: beginPasskeyLogin { options }`).join(' ')} }`);
    expect((await sql('select from starling.challenges')).length).toBe(2);
  });

  test('do not lock out logged-in users at the same IP address', async () => {
    await outcome('beginPasskeyLogin');
    await sql(`insert into starling.challenges select int4send(n), asker, expires_at, content
      from (select * from starling.challenges order by expires_at desc limit 1) one, generate_series(1, ${limits.challengesPerAddressMax}) n`);
    expect(await outcome('beginPasskeyLogin')).toBe('RATE_LIMITED');
    for (const call of ['makeLoginLink', 'beginPasskey', 'beginPasskeyProof']) expect(await outcome(call, boss)).toBe('ok');
    expect((await (await newApp(url())).allow(boss)).userErrors).toEqual([]);
  });
});

describe('applications', () => {
  const apply = (handle: string) => outcome(`register(${input({ handle, password, reason: 'Birds' })})`);
  const lastEntry = async () => (await query('{ moderation { record(first: 1) { kind handle by people } } }', boss)).moderation.record[0];
  beforeAll(async () => void (await outcome('setJoining(way: APPROVAL)', boss)));

  test('are recorded when approved, and the new member is offered a recovery code', async () => {
    await apply('wren');
    await outcome(`approveApplication(id: "${(await query('{ applications { id } }', boss)).applications[0].id}")`, boss);
    expect(await lastEntry()).toMatchObject({ kind: 'APPLICATION_APPROVED', handle: 'wren', by: 'boss' });
    const token = await logIn('wren');
    expect(await query('{ waysIn { needsRecoveryCode } unreadStanding }', token)).toEqual({
      waysIn: { needsRecoveryCode: true },
      unreadStanding: 0,
    });
    await outcome('makeRecoveryCode', token);
    expect((await query('{ waysIn { needsRecoveryCode } }', token)).waysIn.needsRecoveryCode).toBe(false);
  });

  test('are limited for each IP address, paginated, and can be rejected in bulk', async () => {
    await apply('spam');
    await sql(`insert into starling.applications select copy.* from starling.applications one, generate_series(1, 58) n,
      jsonb_populate_record(one, jsonb_build_object('handle', 'spam' || n, 'id', gen_random_uuid())) copy`);
    expect((await Promise.all(['one', 'two', 'three'].map(apply))).toSorted()).toEqual([
      'RATE_LIMITED',
      'RATE_LIMITED',
      'application-pending',
    ]);
    expect(await apply('spam')).toBe('application-pending');

    const page: { id: string; cursor: string }[] = (await query('{ applications(first: 40) { id cursor } }', boss)).applications;
    const refuse = `refuseApplications(ids: ${JSON.stringify([...page.slice(10).map(({ id }) => id), 'unknown'])})`;
    expect(await outcome(refuse, await logIn('wren'))).toBe('FORBIDDEN');
    expect((await mutate(refuse, boss, 'count')).count).toBe(30);
    expect(await lastEntry()).toMatchObject({ kind: 'APPLICATIONS_REFUSED', by: 'boss', people: 30 });
    const rest = await query(`{ applicationCount applications(first: 40, after: "${page.at(-1)!.cursor}") { id } }`, boss);
    expect([rest.applicationCount, rest.applications.length]).toEqual([30, 20]);
    await expect(query('{ applications(after: "nonsense") { id } }', boss)).rejects.toThrow('CURSOR_INVALID');
    expect(await apply('four')).toBe('application-pending');
  });
});
