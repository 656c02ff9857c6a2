import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { createFreshData } from '../../../support/fresh-data.ts';
import { createTempDir, type TempDir } from '../../../support/temp-dir.ts';
import { startSmtpServer, type SmtpServer } from '../../../support/smtp-server.ts';
import { clientOf, input, password } from '../../../support/system-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { establishAddressesSql } from '../../../support/email-addresses.ts';

let folder: TempDir;
let smtp: SmtpServer;
let system: WholeSystem;
let boss: string;
const { url, mutate, outcome, query, sql, job, logIn, signUp, createUser } = clientOf(() => system);

async function restart(operators?: string): Promise<void> {
  await system?.stop();
  system = await startWholeSystem({
    secondGateway: true,
    ...smtp.settings,
    data: join(folder.path, 'data'),
    ...(operators && { operators }),
  });
}

beforeAll(async () => {
  [folder, smtp] = await Promise.all([createTempDir('revoked'), startSmtpServer()]);
  await createFreshData(join(folder.path, 'data'));
  await restart('boss,deputy');
  boss = await createUser('boss');
});
afterAll(async () => {
  await system?.stop();
  await Promise.all([smtp.stop(), folder.remove()]);
});

const setRole = (handle: string, moderator: boolean) => outcome(`setModerator(${input({ handle, moderator })})`, boss);
const secretOf = (link: unknown): string => (link as { url: string }).url.split('#')[1]!;
const resetLink = async (handle: string, staff: string) => secretOf(await mutate(`giveResetLink(${input({ handle })})`, staff, 'url'));
const reset = (token: string) => mutate(`resetPassword(${input({ token, password })})`, undefined, 'token');
const undo = (token: string) => outcome(`undoEmailChange(${input({ token })})`);
const invite = async (staff: string) =>
  secretOf((await mutate('createInvitation(input: { uses: 30 })', staff, 'invitation { url }')).invitation);
const isInvitation = async (code: string) => (await query(`{ invitationValid(code: "${code}") }`)).invitationValid;
const isLink = async (token: string) => (await query(`{ accountLink(token: "${token}") { handle } }`)).accountLink !== null;

const establishAddresses = () => sql(establishAddressesSql);

async function newModerator(handle: string): Promise<string> {
  const token = await signUp(handle);
  await setRole(handle, true);
  return token;
}

async function withUndoLink(handle: string) {
  const token = await signUp(handle);
  await smtp.addConfirmedAddress(url(), token, `${handle}@old.example`);
  await establishAddresses();
  await smtp.addConfirmedAddress(url(), token, `${handle}@new.example`);
  const link = (await smtp.next(`${handle}@old.example`)).token;
  expect(await isLink(link)).toBe(true);
  return { token, link };
}

describe('an email undo link', () => {
  test('is not sent to an address that was confirmed less than a day ago', async () => {
    const token = await signUp('brief');
    await smtp.addConfirmedAddress(url(), token, 'brief@example.org');
    await outcome('removeEmail(input: {})', token);
    expect(await smtp.next('brief@example.org')).toMatchObject({ subject: 'Your email address on Starling was changed', links: [] });
  });

  test('is listed with the login methods', async () => {
    const { token } = await withUndoLink('listed');
    expect((await query('{ waysIn { emailUndoLinks { address expiresAt } } }', token)).waysIn.emailUndoLinks).toEqual([
      { address: 'listed@old.example', expiresAt: expect.any(String) },
    ]);
  });

  test('notifies the address that it displaces', async () => {
    expect(await undo((await withUndoLink('displaced')).link)).toBe('ok');
    expect(await smtp.next('displaced@new.example')).toMatchObject({ subject: 'Your email address on Starling was changed', links: [] });
  });

  test.each<[string, (handle: string) => Promise<unknown>]>([
    ['promotion', (handle) => setRole(handle, true)],
    ['operator_link', async (handle) => reset(await resetLink(handle, boss))],
    ['user_link', async (handle) => reset(secretOf(await job('reset-link', { handle })))],
    ['user_password', (handle) => job('password', { handle, password })],
  ])('is revoked by %s', async (handle, revoke) => {
    const { link } = await withUndoLink(handle);
    await revoke(handle);
    expect(await undo(link)).toBe('link-invalid');
  });

  test('survives a reset by a moderator, who may be the intruder', async () => {
    const { link } = await withUndoLink('victim');
    expect((await reset(await resetLink('victim', await newModerator('rogue')))).outcome).toBe('ok');
    expect(await undo(link)).toBe('ok');
  });

  test('is not sent to an address that the owner removes after an operator’s reset', async () => {
    await smtp.addConfirmedAddress(url(), await signUp('rescued'), 'intruder@example.org');
    await establishAddresses();
    await job('password', { handle: 'rescued', password });
    await outcome('removeEmail(input: {})', await logIn('rescued'));
    expect((await smtp.next('intruder@example.org')).links).toEqual([]);
  });
});

describe('reset links and invitations', () => {
  test.each<[string, (handle: string, token: string) => Promise<unknown>, ((handle: string) => Promise<unknown>) | undefined]>([
    ['demoted', (handle) => setRole(handle, false), (handle) => setRole(handle, true)],
    [
      'suspended',
      (handle) => outcome(`decide(input: { handle: "${handle}", measures: [SUSPEND], words: "Spam" })`, boss),
      (handle) => job('restore-user', { handle }),
    ],
    ['suspended_by_command', (handle) => job('suspend-user', { handle }), (handle) => job('restore-user', { handle })],
    ['deleted', (_, token) => outcome('deleteAccount(input: {})', token), undefined],
  ])('are revoked permanently when their issuer is %s', async (handle, endRole, restoreRole) => {
    const staff = await newModerator(handle);
    await signUp(`for_${handle}`);
    const [link, code] = [await resetLink(`for_${handle}`, staff), await invite(staff)];
    expect([await isLink(link), await isInvitation(code)]).toEqual([true, true]);
    await endRole(handle, staff);
    expect([await isLink(link), await isInvitation(code)]).toEqual([false, false]);
    await restoreRole?.(handle);

    expect((await reset(link)).outcome).toBe('link-invalid');
    await outcome('setJoining(way: INVITED)', boss);
    const joined = await outcome(`register(${input({ handle: 'guest', password, invitation: code })})`);
    await outcome('setJoining(way: OPEN)', boss);
    expect(joined).toBe('invitation-invalid');
    expect(JSON.stringify([await query('{ invitations { code } }', boss), await job('list-invitations')])).not.toContain(code);
    if (restoreRole) expect(await isInvitation(await invite(await logIn(handle)))).toBe(true);
  });

  test('name their creator and appear in the moderation record', async () => {
    const code = await invite(await newModerator('host'));
    expect((await query('{ invitations { code createdBy } }', boss)).invitations).toContainEqual({ code, createdBy: 'host' });
    expect(JSON.stringify(await job('list-invitations'))).toContain('"createdBy":"host"');
    await outcome(`endInvitation(code: "${code}")`, boss);
    expect(await query('{ moderation { record(first: 2) { kind by people } } unreadStanding }', boss)).toEqual({
      moderation: {
        record: [
          { kind: 'INVITATION_REVOKED', by: 'boss', people: 30 },
          { kind: 'INVITATION_CREATED', by: 'host', people: 30 },
        ],
      },
      unreadStanding: 0,
    });
  });

  test('follow changes of --operators, but survive a start without the flag', async () => {
    const deputy = await createUser('deputy');
    await signUp('member');
    const links = [(await withUndoLink('heir')).link, await resetLink('heir', boss), await resetLink('member', deputy)];
    await sql(`insert into starling.invitations values ('abc', 'from an earlier release', 1, '{}', 0, $1)`, Number.MAX_SAFE_INTEGER);
    const codes = [await invite(deputy), await invite(boss), 'abc'];
    const warn = vi.spyOn(silentLogger, 'warn');
    await restart();
    expect(await Promise.all(codes.map(isInvitation))).toEqual([false, false, true]);
    for (const operators of ['boss,heir', 'boss,deputy']) {
      await restart(operators);
      await expect.poll(() => warn).toHaveBeenCalledWith({ invitations: 1 }, expect.stringContaining('--operators'));
      expect(await Promise.all(codes.map(isInvitation))).toEqual([false, true, true]);
      expect(await Promise.all(links.map(isLink))).toEqual([false, false, false]);
    }
    expect(warn).toHaveBeenCalledWith({ links: 3 }, expect.stringContaining('--operators'));
    warn.mockRestore();
  });
});

test('an address that an operator removes is notified, without a link', async () => {
  await smtp.addConfirmedAddress(url(), await signUp('wiped_out'), 'wiped_out@old.example');
  await job('password', { handle: 'wiped_out', password, endOtherWays: true });
  // Another email wakes the sender, which otherwise polls slowly.
  await smtp.addConfirmedAddress(url(), await signUp('next_member'), 'next_member@old.example');
  expect(await smtp.next('wiped_out@old.example')).toMatchObject({
    text: expect.stringContaining('no longer uses this email address'),
    links: [],
  });
});
