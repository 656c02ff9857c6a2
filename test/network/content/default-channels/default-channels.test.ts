import { expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { enrollBatch } from '../../../../src/network/content/default-channels/enroll.ts';
import { startEnrollment } from '../../../../src/network/content/default-channels/enrollments.ts';
import type { UserId } from '../../../../src/events/ids.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { gql } from '../../../support/graphql-client.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { serverKey } from '../../../support/server-api.ts';
import { eventually } from '../../../support/wait-for.ts';
import { handlesOf, homeOf, notificationsOf, useClubSite } from '../channels/club-site.ts';
import { userClient } from '../../../support/user-client.ts';

const { site, join, openClub } = useClubSite({ serverKeys: serverKey, secondGateway: true });

const asServer = (document: string) => gql(site.system.urls[0], document, {}, serverKey);

async function openDefault() {
  const club = await openClub('OPEN');
  const setDefault = (isDefault: boolean, by: Member = site.mod) => club.act(by, 'setDefaultChannel', `isDefault: ${isDefault}`);
  expect(await setDefault(true)).toBe('ok');
  onTestFinished(async () => void (await setDefault(false)));
  const members = async () => handlesOf((await club.read(site.mod, 'members(first: 100) { edges { node { handle } } }')).members);
  const progress = async (user = site.mod) => (await club.read(user, 'enrollment { processed total isFinished }')).enrollment;
  async function finish() {
    await eventually(async () => (await enrollBatch(site.system.services)) === false && (await progress()).isFinished, 'it has finished');
    await site.system.caughtUp();
  }
  return { ...club, setDefault, members, progress, finish };
}

test('a newcomer sees the earlier posts of a default channel on their first Home', { tags: 'journey' }, async () => {
  const club = await openDefault();
  await club.post(club.manager, 'Boathouse closed on Saturday');
  const newcomer = await join();
  expect(await homeOf(newcomer)).toEqual(['Boathouse closed on Saturday']);
  expect(await club.read(newcomer, 'viewerRole isDefault')).toEqual({ viewerRole: 'MEMBER', isDefault: true });
  expect(await club.roleOf(club.outsider)).toBe('NONE');
});

test('a sign-up waits for the read model, and joins in the commit that creates the account', async () => {
  const club = await openDefault();
  const { caughtUp, log } = site.system.services;
  const waitFor = vi.spyOn(caughtUp, 'waitFor');
  onTestFinished(() => waitFor.mockRestore());
  await gql(site.system.urls[1], `mutation { register(input: { handle: "atomic", password: "${password}" }) { token } }`);
  const { position } = (await log.tail())!;
  expect((await log.commitAt(position))!.events).toMatchObject([{ type: 'UserRegistered' }, { type: 'UserFollowed', followeeId: club.id }]);
  expect(waitFor).toHaveBeenCalledWith(['network'], position, limits.caughtUpTimeoutMs);
});

test('users join whether they are approved, invited, or created by the operator or the product', async () => {
  const club = await openDefault();
  const [url] = site.system.urls;
  const signUp = (input: string) => gql(url, `mutation { register(input: { password: "${password}" ${input} }) { userErrors { code } } }`);
  await site.system.setRegistration('APPROVAL');
  onTestFinished(async () => void (await site.system.setRegistration('OPEN')));
  await signUp('handle: "approved" reason: "I row"');
  const { applications } = await site.mod.ask('{ applications { id } }');
  await site.mod.ask(`mutation { approveApplication(id: "${applications[0].id}") { userErrors { code } } }`);
  const { createInvitation } = await site.mod.ask('mutation { createInvitation(input: {}) { invitation { code } } }');
  await signUp(`handle: "invited" invitation: "${createInvitation.invitation.code}"`);
  await site.system.runOperation({ job: 'create-user', arguments: { handle: 'created', password } }, quietOperation);
  await asServer('mutation { ensureUser(input: { externalId: "7", handle: "ensured" }) { user { id } } }');
  expect(await club.members()).toEqual(expect.arrayContaining(['approved', 'invited', 'created', 'ensured']));
});

test('a suspended, deleted or former default channel adds nobody', async () => {
  const [suspended, deleted, former] = [await openDefault(), await openDefault(), await openDefault()];
  await suspended.act(site.mod, 'suspendChannel', 'suspended: true');
  await deleted.act(deleted.manager, 'deleteChannel');
  await former.setDefault(false);
  await join();
  const { log } = site.system.services;
  expect((await log.commitAt((await log.tail())!.position))!.events).toMatchObject([{ type: 'UserRegistered' }]);
});

test('only staff and server keys choose defaults, and only among open channels', async () => {
  const [open, closed] = [await openDefault(), await openClub('APPROVAL')];
  expect(await open.setDefault(false, open.manager)).toBe('FORBIDDEN');
  expect(await open.act(open.manager, 'addExistingMembers')).toBe('FORBIDDEN');
  expect(await closed.act(site.mod, 'setDefaultChannel', 'isDefault: true')).toBe('channel-not-open');
  expect(await closed.act(site.mod, 'addExistingMembers')).toBe('channel-not-default');
  const changed = await asServer(
    `mutation { it: setDefaultChannel(input: { id: "${open.id}", isDefault: false }) { channel { isDefault } } }`,
  );
  expect(changed.it.channel).toEqual({ isDefault: false });
});

test('adding the existing members leaves out whoever has left, was removed, is banned or is remote, and notifies nobody', async () => {
  const [banned, invited] = [await join(), await join()];
  const club = await openDefault();
  const direct = directWrites(site.system.node);
  await direct.addRemoteUser('far');
  await club.act(club.ann, 'leaveChannel');
  await club.setRole(club.ben, 'NONE');
  await club.setRole(banned, 'BANNED');
  await club.setRole(banned, 'NONE');
  await club.setRole(invited, 'INVITED');
  const notified = await notificationsOf(club.manager);
  expect(await club.act(site.mod, 'addExistingMembers')).toBe('ok');
  await club.finish();
  const roles = [club.outsider, site.root, club.ann, club.ben, banned, invited].map(club.roleOf);
  expect(await Promise.all(roles)).toEqual(['MEMBER', 'MEMBER', 'NONE', 'NONE', 'NONE', 'INVITED']);
  expect(await club.members()).not.toContain('far@remote.example');
  const { processed, total } = await club.progress();
  expect(processed).toBe(total);
  expect(await club.progress(club.manager)).toBeNull();
  expect([await notificationsOf(club.outsider), await notificationsOf(club.manager)]).toEqual([[], notified]);
});

test('someone who joins and leaves while their batch is on its way is not added again', async () => {
  const club = await openDefault();
  const { backgroundCommands } = site.system.services;
  const { sendAll } = backgroundCommands;
  const outsiderId = directWrites(site.system.node).idOf(club.outsider.handle);
  const delayed = vi.spyOn(backgroundCommands, 'sendAll').mockImplementation(async (user, requests) => {
    if (user === outsiderId) for (const mutation of ['joinChannel', 'leaveChannel']) await club.act(club.outsider, mutation);
    return sendAll(user, requests);
  });
  onTestFinished(() => delayed.mockRestore());
  await club.act(site.mod, 'addExistingMembers');
  await club.finish();
  expect(await club.roleOf(club.outsider)).toBe('NONE');
});

test('concurrent workers process each user once, and a suspension pauses them', async () => {
  const club = await openDefault();
  const { services } = site.system;
  await club.act(site.mod, 'suspendChannel', 'suspended: true');
  expect(await club.act(site.mod, 'addExistingMembers')).toBe('channel-suspended');
  await startEnrollment(services.database, club.id as UserId);
  expect(await enrollBatch(services)).toBe(false);
  await club.act(site.mod, 'suspendChannel', 'suspended: false');
  await Promise.all([1, 2, 3].map(() => enrollBatch(services)));
  await club.finish();
  const { processed, total } = await club.progress();
  expect([processed, await club.roleOf(club.outsider)]).toEqual([total, 'MEMBER']);
});

test("the member list follows the directory's rules, also after the channel stops being a default", async () => {
  const club = await openDefault();
  const [listed, hidden, limited] = [await join(), await join(), await join()];
  expect(await hidden.act('changePrivacy', 'notSuggested: true')).toBe('ok');
  expect(await site.mod.act('decide', `handle: "${limited.handle}" measures: [LIMIT] words: "Spam"`)).toBe('ok');
  await site.system.caughtUp();
  const seenBy = async (user: Pick<Member, 'ask'>) => handlesOf((await club.read(user, 'members { edges { node { handle } } }')).members);
  const inDirectory = [listed, club.ben, club.ann, club.manager].map(({ handle }) => handle);
  for (const isDefault of [true, false]) {
    await club.setDefault(isDefault);
    expect(await seenBy(userClient(site.system.urls[0], 'visitor'))).toEqual([]);
    for (const user of [club.ann, club.outsider]) expect(await seenBy(user)).toEqual(inDirectory);
    expect(await seenBy(hidden)).toEqual([hidden.handle, ...inDirectory]);
    const roles = `rolesOf(users: ["${hidden.handle}", "${limited.handle}", "${listed.handle}"]) { user { handle } }`;
    expect(await club.read(club.ann, roles)).toEqual({ rolesOf: [{ user: { handle: listed.handle } }] });
    for (const user of [club.manager, site.mod, { ask: asServer }])
      expect(await seenBy(user)).toEqual([limited.handle, hidden.handle, ...inDirectory]);
  }
});
