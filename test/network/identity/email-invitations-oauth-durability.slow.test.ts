import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { AppendOutcomeUnknown, LogUnavailable } from '../../../src/events/event-log.ts';
import type { EventType } from '../../../src/events/event-types.ts';
import { userIdOf } from '../../../src/events/ids.ts';
import { limits } from '../../../src/config/limits.ts';
import { openEventFeed } from '../../../src/network/event-feed.ts';
import { createAddressBook } from '../../../src/network/identity/email/address-book.ts';
import { invitationIdOf } from '../../../src/network/identity/registration/invitations/codes.ts';
import { describeUnrecordedRows } from '../../../src/network/unrecorded-rows.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import { postgresFolder } from '../../../src/platform/disk/data-directory.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import type { RunningProjection } from '../../../src/projections/runner/runner.ts';
import { establishAddressesSql } from '../../support/email-addresses.ts';
import { createFreshData } from '../../support/fresh-data.ts';
import { newApp, requestAsApp } from '../../support/oauth-app.ts';
import { startSmtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { clientOf, input, password } from '../../support/system-client.ts';
import { createTempDir, type TempDir } from '../../support/temp-dir.ts';
import { readAll } from '../../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

// The tests follow one site in order: normal use, interrupted writes, a restart with old rows, and the loss of its database.

let folder: TempDir;
let smtp: SmtpServer;
let system: WholeSystem;
let app: Awaited<ReturnType<typeof newApp>>;
const codes = { raced: '', partlyUsed: '', revoked: '', revokedInOutage: '', interrupted: '', orphaned: '' };
const { url, mutate, outcome, query, sql, job, logIn, createUser } = clientOf(() => system);

const data = () => join(folder.path, 'data');
const start = async () =>
  void (system = await startWholeSystem({ secondGateway: true, ...smtp.settings, data: data(), operators: 'boss' }));
const idOf = (handle: string) => userIdOf(handle as AccountKey, system.node.log.namespace);
const invite = async (uses: number) => ((await job('create-invitation', { uses, note: 'Choir' })) as { code: string }).code;
const signUp = (handle: string, invitation: string) => outcome(`register(${input({ handle, password, invitation })})`);
const isValid = async (code: string) => (await query(`{ invitationValid(code: "${code}") }`)).invitationValid;
const emailOf = async (handle: string) => (await query('{ email { address language refused } }', await logIn(handle))).email;
const requestReset = (account: string) => outcome(`requestPasswordReset(${input({ account })})`);
const requestAppToken = async (pair: object) =>
  (await requestAsApp(url(), 'POST /oauth/token', '', { grant_type: 'client_credentials', ...pair })).status;
const eventsOf = async (type: EventType) =>
  (await readAll(system.node.log)).flatMap(({ events }) => events.filter((event) => event.type === type));
const pending = () => describeUnrecordedRows(system.services.database);

async function withAddress(handle: string): Promise<string> {
  const token = await createUser(handle);
  await smtp.addConfirmedAddress(url(), token, `${handle}@example.org`);
  return token;
}

beforeAll(async () => {
  [folder, smtp] = await Promise.all([createTempDir('durable'), startSmtpServer()]);
  await createFreshData(data());
  await start();
  await system.setRegistration('INVITED');
});
afterEach(() => void vi.restoreAllMocks());
afterAll(async () => {
  await system?.stop();
  await Promise.all([smtp.stop(), folder.remove()]);
});

describe('in normal use', () => {
  test('a change of address is in the log when the request returns', async () => {
    const ada = await withAddress('ada');
    for (const language of ['de', 'de-AT']) await outcome(`setEmailLanguage(${input({ language })})`, ada);
    await outcome('removeEmail(input: {})', await withAddress('ben'));
    expect(await eventsOf('EmailAddressSet')).toMatchObject([{ language: 'en' }, { language: 'de' }, { address: 'ben@example.org' }]);
    expect(await eventsOf('EmailAddressRemoved')).toHaveLength(1);
    expect(await pending()).toEqual([]);
  });

  test('changes of language are rate limited', async () => {
    await sql('update starling.mail_counts set count = $1', limits.mailLanguageChangesMax);
    expect(await outcome('setEmailLanguage(input: { language: "fr" })', await logIn('ada'))).toBe('RATE_LIMITED');
    await sql('delete from starling.mail_counts');
  });

  test('concurrent sign-ups on two gateways use an invitation exactly as often as it allows', async () => {
    codes.raced = await invite(5);
    const outcomes = await Promise.all(Array.from({ length: 12 }, (_, index) => signUp(`racer${index}`, codes.raced)));
    expect(outcomes.toSorted()).toEqual([...Array(7).fill('invitation-invalid'), ...Array(5).fill('ok')]);
    expect((await eventsOf('InvitationUsed')).flatMap((event) => ('userIds' in event ? event.userIds : []))).toHaveLength(5);
  });

  test('an app is recorded once, when a user first authorizes it', async () => {
    app = await newApp(url());
    expect(await requestAppToken(app.pair)).toBe(200);
    expect(await eventsOf('AppAuthorized')).toEqual([]);
    await Promise.all(['ada', 'ben'].map(async (handle) => app.allow(await logIn(handle))));
    expect(await eventsOf('AppAuthorized')).toHaveLength(1);
    expect(JSON.stringify(await readAll(system.node.log))).not.toContain(app.pair.client_secret);
  });

  test('the event feed shows no addresses, invitations or apps', async () => {
    const feed = openEventFeed(system.node, { internal: true });
    const { events } = await feed.read({ waitMs: 0, signal: new AbortController().signal }).finally(() => feed.close());
    expect(events.join()).toContain('racer');
    expect(events.join()).not.toMatch(new RegExp(`@example|Choir|Perch|${codes.raced}`));
  });
});

// A failed write leaves the same state as a crash just before it.
describe('when the write to the log fails', () => {
  test('a new address takes effect together with the undo link of the old one', async () => {
    const token = await withAddress('cyd');
    await sql(establishAddressesSql);
    vi.spyOn(system.services.outboxRelay, 'send').mockRejectedValue(new LogUnavailable('full'));
    await smtp.addConfirmedAddress(system.urls[1], token, 'cyd@new.example');
    expect(await emailOf('cyd')).toMatchObject({ address: 'cyd@new.example' });
    expect((await smtp.next('cyd@example.org')).links[0]).toContain('/undo#');
  });

  test('an invitation can be revoked, but admits nobody', async () => {
    codes.revokedInOutage = await invite(5);
    vi.spyOn(system.node.log, 'append').mockRejectedValueOnce(new LogUnavailable('full'));
    expect(await signUp('early', codes.revokedInOutage)).toBe('OVERLOADED');
    vi.spyOn(system.node.log, 'append').mockRejectedValue(new LogUnavailable('full'));
    await job('end-invitation', { code: codes.revokedInOutage });
    expect(await isValid(codes.revokedInOutage)).toBe(false);
  });

  test('a sign-up whose use has an unknown outcome can be retried, and counts once', async () => {
    codes.interrupted = await invite(1);
    const append = system.node.log.append.bind(system.node.log);
    vi.spyOn(system.node.log, 'append').mockImplementationOnce(async (...commit) => {
      await append(...commit);
      throw new AppendOutcomeUnknown('lost');
    });
    expect(await signUp('patient', codes.interrupted)).toBe('TIMEOUT');
    expect(await signUp('other', codes.interrupted)).toBe('invitation-invalid');
    expect(await signUp('patient', codes.interrupted)).toBe('ok');
  });
});

describe('rows of an earlier release', () => {
  beforeAll(async () => {
    [codes.partlyUsed, codes.revoked] = [await invite(3), await invite(3)];
    await signUp('leaver', codes.partlyUsed);
    await outcome(`setModerator(${input({ handle: 'leaver', moderator: true })})`, await createUser('boss'));
    codes.orphaned = (await mutate('createInvitation(input: { uses: 3 })', await logIn('leaver'), 'invitation { code }')).invitation.code;
    await job('delete-user', { handle: 'leaver' });
    await job('end-invitation', { code: codes.revoked });
    await createUser('dee');
    await job('suspend-user', { handle: 'dee' });
    await sql('delete from starling.addresses where user_id = $1', idOf('ada'));
    for (const handle of ['ada', 'ben', 'dee', 'leaver', 'nobody'])
      await sql(`insert into starling.addresses values ($1, $2, 'fr', true)`, idOf(handle), `${handle}@legacy.example`);
    const insert = `insert into starling.invitations values ($1, 'old', $2, $3, 0, $4) on conflict do nothing`;
    await sql(insert, codes.revoked, 3, [], 9e12);
    await sql(insert, codes.raced, 5, [], 9e12);
    await sql(insert, 'past', 5, [], 1);
    const members = Array.from({ length: limits.invitationUsesMax - 1 }, (_, index) => idOf(`member${index}`));
    await sql(insert, 'vast', limits.invitationUsesMax, members, 9e12);
  });

  test('revive nothing that has changed since', async () => {
    expect([await emailOf('ada'), await emailOf('ben')]).toEqual([{ address: 'ada@example.org', language: 'de', refused: false }, null]);
    expect([await isValid(codes.revoked), await isValid(codes.raced)]).toEqual([false, false]);
  });

  test('are recorded and deleted at the next start, also for a suspended account', async () => {
    await system.stop();
    await start();
    await expect.poll(pending, { timeout: 30_000 }).toEqual([]);
    expect(JSON.stringify(await eventsOf('EmailAddressSet')).match(/\w+@legacy/g)).toEqual(['dee@legacy']);
    await job('restore-user', { handle: 'dee' });
    expect(await emailOf('dee')).toEqual({ address: 'dee@legacy.example', language: 'fr', refused: true });
  });
});

test('an invitation ends in the log once it has expired or lost its issuer', async () => {
  for (const code of ['past', codes.orphaned])
    await expect.poll(() => eventsOf('InvitationEnded')).toContainEqual({ type: 'InvitationEnded', invitationId: invitationIdOf(code) });
});

describe('after the database is lost', () => {
  beforeAll(async () => {
    await system.stop();
    await rm(join(data(), postgresFolder), { recursive: true });
    await rename(join(await createFreshData(join(folder.path, 'empty')), postgresFolder), join(data(), postgresFolder));
    await start();
    await system.caughtUp();
  });

  test('a password can be reset by email, and a removed address stays removed', async () => {
    await requestReset('cyd@new.example');
    expect(await outcome(`resetPassword(${input({ token: (await smtp.next('cyd@new.example')).token, password })})`)).toBe('ok');
    expect([await emailOf('ada'), await emailOf('ben')]).toMatchObject([{ address: 'ada@example.org', language: 'de' }, null]);
  });

  test('an app logs in again with its client id and secret', async () => {
    expect([await requestAppToken({ ...app.pair, client_secret: 'wrong' }), await requestAppToken(app.pair)]).toEqual([401, 200]);
    const { code } = await mutate(`allowApp(${input({ query: app.query() })})`, await logIn('ben'), 'code');
    expect((await app.redeem({ code }, url())).body).toHaveProperty('access_token');
  });

  test('each invitation works as often as it had left', async () => {
    const left: Record<string, number> = {};
    for (const [name, code] of Object.entries({ ...codes, vast: 'vast' })) {
      left[name] = 0;
      while (left[name] < 4 && (await signUp(`${code.slice(0, 8)}_${left[name]}`, code)) === 'ok') left[name]++;
    }
    expect(left).toEqual({ partlyUsed: 2, vast: 1, raced: 0, revoked: 0, revokedInOutage: 0, interrupted: 0, orphaned: 0 });
  });

  test('the log and the read models are sound', async () => {
    await system.caughtUp();
    const quiet = { signal: new AbortController().signal, report: () => undefined };
    const { faults } = await verifySystem(
      { log: system.node.log, database: system.services.database },
      { sample: { users: 3, seed: 1 } },
      quiet,
    );
    expect(faults.flatMap(({ examples }) => examples)).toEqual([]);
  });

  test('a read model that is only partly rebuilt opens nothing', async () => {
    const [code, token, lateApp] = [await invite(1), await logIn('ada'), await newApp(url())];
    // This produces the state of a rebuild: the log has changes that are neither in the read model nor in an outbox.
    await system.caughtUp();
    await Promise.all(system.node.readSide!.running.map((projection) => (projection as RunningProjection).stop()));
    const waiting = vi.spyOn(system.services.caughtUp, 'waitFor').mockResolvedValue(true);
    await lateApp.allow(token);
    await job('end-invitation', { code });
    expect(await outcome('removeEmail(input: {})', token)).toBe('ok');
    await sql('truncate starling.addresses, starling.invitations, starling.apps cascade');
    waiting.mockResolvedValue(false);

    expect(await signUp('intruder', code)).toBe('NOT_CAUGHT_UP');
    expect(await requestReset('ada@example.org')).toBe('NOT_CAUGHT_UP');
    expect(await outcome(`login(${input({ handle: 'ada@example.org', password })})`)).toBe('NOT_CAUGHT_UP');
    expect(await requestAppToken(lateApp.pair)).toBe(503);
    const addressBook = createAddressBook({ ...system.services, log: system.node.log });
    expect(await addressBook.findRecipients([idOf('ada'), idOf('cyd')])).toMatchObject([{ address: 'cyd@new.example' }]);
  });
});
