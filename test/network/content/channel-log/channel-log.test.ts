import { expect, onTestFinished, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { advanceReverts } from '../../../../src/network/content/channel-log/revert/run.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { gql } from '../../../support/graphql-client.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { serverKey } from '../../../support/server-api.ts';
import { createLink } from '../channel-links/links.ts';
import { channelNotificationsOf, useClubSite, handlesOf } from '../channels/club-site.ts';
import { registerAnn } from '../../../support/given.ts';

const { site, join, decide, openClub } = useClubSite({ serverKeys: serverKey });

const server = { ask: (query: string) => gql(site.system.urls[0], query, {}, serverKey) };
const admissions = 'includeAdmissions: true';
const always = new Date(0).toISOString();

type RevertOptions = Partial<{ of: string; since: string; by: Pick<Member, 'ask'>; more: string }>;

async function actOn(post: { id: string }, user: Member, mutation: string, input = ''): Promise<void> {
  expect(await user.act(mutation, `id: "${post.id}" ${input}`), mutation).toBe('ok');
}

/** `ann` is a second manager. */
async function openManagedClub(access: Parameters<typeof openClub>[0] = 'APPROVAL') {
  const club = await openClub(access, 'description: "Minutes" notifyDefault: OFF');
  const { id, manager, ann, setRole, act, read } = club;
  await setRole(ann, 'MANAGER');
  return {
    ...club,
    async addMember() {
      const user = await join();
      await setRole(user, 'INVITED');
      await act(user, 'joinChannel');
      return user;
    },
    async log(user: Pick<Member, 'ask'>, args = 'first: 50', fields = 'action') {
      return (await read(user, `log(${args}) { edges { node { ${fields} } } }`)).log.edges.map(({ node }: { node: object }) => node);
    },
    /** Returns the error's code, or the counts by kind and outcome. */
    async revert({ of = ann.handle, since = always, by = manager, more = '' }: RevertOptions = {}) {
      const input = `id: "${id}" manager: "${of}" since: "${since}" ${more}`;
      const { it } = await by.ask(`mutation { it: revertChannelActions(input: { ${input} }) { userErrors { code } } }`);
      if (it.userErrors.length > 0) return it.userErrors[0].code;
      while (await advanceReverts(site.system.services));
      await site.system.caughtUp();
      const { isFinished, results } = (await read(by, 'latestRevert { isFinished results { kind outcome count } }')).latestRevert;
      expect(isFinished).toBe(true);
      return Object.fromEntries(results.map(({ kind, outcome, count }: Record<string, string>) => [`${kind} ${outcome}`, count]));
    },
  };
}

test('the owner sees what a manager did, and takes it all back, which notifies only authors', { tags: 'journey' }, async () => {
  const { manager, ann, ben, outsider, addMember, setRole, act, read, roleOf, page, post, log, revert } = await openManagedClub();
  const cy = await addMember();
  const [rules, agenda] = [await post(ben, 'Rules'), await post(cy, 'Agenda')];
  await actOn(rules, manager, 'pinChannelPost');
  await act(manager, 'updateChannel', `picture: "${(await manager.upload('avatar')).id}"`);
  const state =
    'name description picture { id } access posting memberCount viewerOptions { notify hideFromHome } pinnedPosts { text } posts { edges { node { text threadLocked } } }';
  await act(ben, 'setChannelOptions', 'notify: true hideFromHome: true');
  const before = await read(ben, state);

  await act(outsider, 'joinChannel');
  await setRole(outsider, 'MANAGER', ann);
  await actOn(rules, ann, 'removeChannelPost');
  await actOn(agenda, ann, 'pinChannelPost');
  await actOn(agenda, ann, 'lockThread');
  await act(ann, 'updateChannel', 'name: "Mine" description: "" picture: null access: INVITATION posting: MANAGERS');
  for (const [user, role] of [
    [ben, 'NONE'],
    [cy, 'NONE'],
    [cy, 'BANNED'],
  ] as const)
    await setRole(user, role, ann);
  const entries = await log(manager, `by: "${ann.handle}"`, 'action actor { handle } user { handle } removedPost { text }');
  const byAnn = { actor: { handle: ann.handle } };
  expect(entries[0]).toMatchObject({ action: 'MEMBER_BANNED', ...byAnn, user: { handle: cy.handle } });
  expect(entries).toContainEqual({ action: 'POST_REMOVED', ...byAnn, user: { handle: ben.handle }, removedPost: { text: 'Rules' } });
  expect([await revert({ by: outsider }), await revert({ of: 'nobody' })]).toEqual(['not-the-channel-owner', 'user-not-found']);

  await setRole(ann, 'MEMBER');
  const notifications = async () => (await Promise.all([manager, ben, cy].map(channelNotificationsOf))).flat();
  const known = await notifications();
  const results = await revert({ more: `${admissions} commandId: "once"` });
  expect(results).toMatchObject({ 'ROLE REVERTED': 3, 'POST REVERTED': 1, 'LOCK REVERTED': 1, 'PICTURE REVERTED': 1 });
  expect([await read(ben, state), await page(cy), await roleOf(outsider)]).toEqual([before, ['Agenda', 'Rules'], 'NONE']);
  expect((await notifications()).filter((each) => !known.includes(each))).toEqual([`POST_RESTORED ${ben.handle}`]);
  expect(await ben.ask('{ unreadNotifications(kinds: [POST_RESTORED]) }')).toEqual({ unreadNotifications: 1 });
  expect(await log(manager, 'first: 2', 'action revert { skipped }')).toEqual([
    { action: 'ACTIONS_REVERTED', revert: { skipped: 0 } },
    { action: 'MANAGER_DEMOTED', revert: null },
  ]);
  expect([await revert({ more: `${admissions} commandId: "once"` }), await revert()]).toEqual([results, {}]);
});

test('a member who did not choose the channel stays hidden from visitors after a readmission', async () => {
  const { id, ann, ben, act, read, revert } = await openManagedClub('OPEN');
  await directWrites(site.system.node).send('guest', { ...registerAnn, handle: 'guest', channelIds: [id] });
  for (const user of ['guest', ben.handle]) await act(ann, 'setChannelRole', `user: "${user}" role: BANNED`);
  expect(await revert()).toEqual({ 'ROLE REVERTED': 2 });
  const listedFor = async (user: Pick<Member, 'ask'>) => handlesOf((await read(user, 'members { edges { node { handle } } }')).members);
  const all = await listedFor(server);
  expect(all).toContain('guest');
  expect(await listedFor({ ask: (query) => gql(site.system.urls[0], query) })).toEqual(all.filter((handle) => handle !== 'guest'));
});

test('a revert leaves those whom the manager let in, unless the owner chooses them, and its preview names everyone affected', async () => {
  const { id, manager, ann, ben, setRole, act, read, roleOf, post, revert } = await openManagedClub();
  const [approved, linked, promoted, banned, accomplice] = await Promise.all([join(), join(), join(), join(), join()]);
  await setRole(accomplice, 'BANNED');
  await setRole(accomplice, 'NONE', ann);
  for (const user of [approved, promoted, banned, accomplice]) {
    await act(user, 'joinChannel');
    await setRole(user, user === promoted ? 'MANAGER' : 'MEMBER', ann);
  }
  await linked.act('joinChannelByLink', `code: "${(await createLink(ann, id)).code}"`);
  await setRole(banned, 'BANNED', ann);
  await actOn(await post(ben, 'Minutes'), ann, 'removePost');
  async function preview(by: Member, more = '') {
    const { it } = await read(
      by,
      `it: revertPreview(manager: "${ann.handle}" since: "${always}" ${more}) { changes { action count users { handle } } }`,
    );
    type Changes = { action: string; count: number; users: { handle: string }[] };
    return (
      it &&
      Object.fromEntries(
        it.changes.map(({ action, count, users }: Changes) => [`${action} ${count}`, new Set(users.map(({ handle }) => handle))]),
      )
    );
  }
  const named = (...users: Member[]) => new Set(users.map(({ handle }) => handle));
  expect(await preview(ben)).toBeNull();
  expect(await preview(manager)).toEqual({
    'MEMBER_BANNED 1': named(accomplice),
    'MEMBER_ADMITTED 1': named(banned),
    'MANAGER_DEMOTED 1': named(promoted),
    'POST_RESTORED 1': named(ben),
  });
  expect(await preview(manager, admissions)).toMatchObject({ 'MEMBER_REMOVED 3': named(approved, linked, promoted) });

  expect(await revert()).toEqual({ 'ROLE REVERTED': 3, 'POST REVERTED': 1 });
  expect(await Promise.all([approved, linked, promoted, banned, accomplice].map(roleOf))).toEqual([...Array(4).fill('MEMBER'), 'BANNED']);
  await revert({ more: admissions });
  expect(await Promise.all([approved, linked].map(roleOf))).toEqual(['NONE', 'NONE']);
});

test.for(['APPROVAL', 'OPEN'] as const)(
  'a readmission keeps what was unread, and joining again does not, with the access %s',
  async (access) => {
    const { manager, ann, ben, setRole, act, read, post, revert } = await openManagedClub(access);
    const unread = async () =>
      (await read(ben, 'viewerActivity { unreadThreads { firstPost { text } } }')).viewerActivity.unreadThreads.map(
        ({ firstPost }: { firstPost: { text: string } }) => firstPost.text,
      );
    await post(manager, 'Read');
    await act(ben, 'markChannelRead');
    await post(manager, 'Unread');
    for (const role of ['BANNED', 'NONE']) {
      await setRole(ben, role, ann);
      await post(manager, `Missed as ${role}`);
      await revert();
    }
    expect(await unread()).toEqual(['Missed as NONE', 'Missed as BANNED', 'Unread']);

    const joinAgain = async () => [await setRole(ben, 'INVITED'), await act(ben, 'joinChannel')];
    await act(ben, 'leaveChannel');
    await post(manager, 'While away');
    await joinAgain();
    expect(await unread()).toEqual([]);
    await post(manager, 'Back');
    await setRole(ben, 'BANNED', ann);
    await revert();
    expect(await unread()).toEqual(['Back']);
  },
);

test('the log lists links, and keeps who used one after it has ended', async () => {
  const { id, manager, ann, outsider, setRole, act, log } = await openManagedClub('OPEN');
  const [first, second, guest] = [await createLink(ann, id), await createLink(ann, id), await join()];
  await outsider.act('joinChannelByLink', `code: "${first.code}"`);
  await guest.act('joinChannelByLink', `code: "${second.code}"`);
  await act(manager, 'revokeChannelLink', `code: "${first.code}"`);
  await setRole(ann, 'MEMBER');
  expect(await log(manager, 'first: 4', 'action actor { handle } linkUsedBy')).toEqual([
    { action: 'MANAGER_DEMOTED', actor: { handle: manager.handle }, linkUsedBy: [] },
    { action: 'LINK_REVOKED', actor: { handle: manager.handle }, linkUsedBy: [outsider.handle] },
    { action: 'LINK_CREATED', actor: { handle: ann.handle }, linkUsedBy: [guest.handle] },
    { action: 'LINK_CREATED', actor: { handle: ann.handle }, linkUsedBy: [outsider.handle] },
  ]);
  await guest.act('deleteAccount', `password: "${password}"`);
  expect((await log(manager, 'first: 3', 'linkUsedBy'))[2]).toEqual({ linkUsedBy: [] });
});

test('a manager cannot ban themselves, also while they remove their own post', async () => {
  const { ann, setRole, roleOf, post } = await openManagedClub();
  const { id } = await post(ann, 'Oops');
  expect([await setRole(ann, 'BANNED', ann), await ann.act('removePost', `id: "${id}" ban: true`), await roleOf(ann)]).toEqual([
    'cannot-ban-self',
    'cannot-ban-self',
    'MANAGER',
  ]);
});

test('a thread shows a removed post only to its author and to those who can restore it', async () => {
  const { manager, ann, ben, addMember, post } = await openManagedClub();
  const [first, other] = [await post(manager, 'Agenda'), await addMember()];
  const rude = await ben.post('Rude', { inReplyTo: first.id });
  await other.post('Calm down', { inReplyTo: rude.id });
  await actOn(rude, manager, 'removePost');
  const query = `{ post(id: "${first.id}") { linesBelow { deleted removedPost { text } } } }`;
  const lines = await Promise.all([ann, ben, other].map(async (user) => (await user.ask(query)).post.linesBelow[0]));
  expect(lines).toEqual([{ text: 'Rude' }, { text: 'Rude' }, null].map((removedPost) => ({ deleted: true, removedPost })));
});

test('an intruder cannot stay by stepping down', async () => {
  const { ann, outsider, setRole, act, roleOf, revert } = await openManagedClub();
  await act(outsider, 'joinChannel');
  expect([await setRole(outsider, 'MANAGER', ann), await setRole(outsider, 'MEMBER', outsider)]).toEqual(['ok', 'ok']);
  expect([await revert({ more: admissions }), await roleOf(outsider)]).toEqual([{ 'ROLE REVERTED': 1 }, 'NONE']);
});

test('a revert finishes what the owner began by demoting an intruder and lifting a ban', async () => {
  const { ann, ben, outsider, setRole, act, roleOf, revert } = await openManagedClub();
  await act(outsider, 'joinChannel');
  await setRole(outsider, 'MANAGER', ann);
  await setRole(ben, 'BANNED', ann);
  expect([await setRole(outsider, 'MEMBER'), await setRole(ben, 'NONE')]).toEqual(['ok', 'ok']);
  expect([await revert({ more: admissions }), await roleOf(outsider), await roleOf(ben)]).toEqual([
    { 'ROLE REVERTED': 2 },
    'NONE',
    'MEMBER',
  ]);
});

test('the log marks the actions that were taken back, which shows who has to be invited again', async () => {
  const { manager, ann, ben, outsider, setRole, act, roleOf, log, revert } = await openManagedClub();
  await act(ann, 'updateChannel', 'name: "Early"');
  await act(outsider, 'joinChannel');
  await setRole(outsider, 'MEMBER', ann);
  const [{ createdAt: since }] = await log(manager, 'first: 1', 'createdAt');
  for (const name of ['Late', 'Later']) await act(ann, 'updateChannel', `name: "${name}"`);
  await setRole(ben, 'NONE', ann);
  await setRole(ben, 'BANNED');
  await revert({ since, more: admissions });
  await act(ann, 'updateChannel', 'name: "Afterward"');
  expect((await log(manager, 'first: 8', 'action isReverted')).map(Object.values).toReversed()).toEqual([
    ['NAME_CHANGED', false],
    ['MEMBER_ADMITTED', true],
    ['NAME_CHANGED', true],
    ['NAME_CHANGED', true],
    ['MEMBER_REMOVED', false],
    ['MEMBER_BANNED', false],
    ['ACTIONS_REVERTED', false],
    ['NAME_CHANGED', false],
  ]);
  await setRole(outsider, 'INVITED');
  expect([await act(outsider, 'joinChannel'), await roleOf(outsider)]).toEqual(['ok', 'MEMBER']);
});

test('only present managers and the server key read the log, and it names no staff', async () => {
  const { manager, ann, ben, outsider, setRole, act, read, post, log, revert } = await openManagedClub('OPEN');
  await revert();
  await setRole(ann, 'MEMBER');
  const spam = await post(ben, 'Spam');
  await actOn(spam, site.mod, 'lockThread');
  await act(site.mod, 'decideChannel', 'measures: [CLEAR_PROFILE]');
  const actions = ['CHANNEL_MODERATED', 'THREAD_LOCKED'];
  for (const reader of [manager, server])
    expect(await log(reader, 'first: 2', 'action authority actorId')).toEqual(
      actions.map((action) => ({ action, authority: 'STAFF', actorId: null })),
    );
  expect(await log(manager, 'by: "mod"')).toEqual([]);
  for (const reader of [ann, ben, outsider, site.root])
    expect([await log(reader), await read(reader, 'latestRevert { id }'), await revert({ by: reader })]).toEqual([
      [],
      { latestRevert: null },
      'not-a-channel-manager',
    ]);
});

test('a revert admits nobody who had left or was no member, and shuts out those whom the manager let in', async () => {
  const { id, manager, ann, ben, outsider, addMember, setRole, act, roleOf, revert } = await openManagedClub();
  const [leaver, applicant, guest] = [await addMember(), await join(), await join()];
  await setRole(leaver, 'NONE', ann);
  const { code } = await createLink(ann, id);
  for (const user of [leaver, guest]) expect(await user.act('joinChannelByLink', `code: "${code}"`)).toBe('ok');
  await act(leaver, 'leaveChannel');
  for (const user of [leaver, outsider]) await setRole(user, 'BANNED', ann);
  await act(applicant, 'joinChannel');
  await setRole(ben, 'BANNED', manager);
  for (const user of [applicant, ben, ann]) await setRole(user, 'NONE', ann);
  expect(await revert({ more: admissions })).toEqual({ 'ROLE REVERTED': 4, 'ROLE UNAVAILABLE': 1 });
  await revert({ more: admissions });
  expect(await Promise.all([ben, leaver, outsider, applicant, guest, ann].map(roleOf))).toEqual(['BANNED', ...Array(5).fill('NONE')]);
});

test('a revert leaves earlier actions, later decisions of others and deleted posts alone', async () => {
  const { manager, ann, ben, setRole, act, read, roleOf, page, post, log, revert } = await openManagedClub('OPEN');
  const [early, confirmed, illegal, deleted, spam] = [
    await post(ben, 'a'),
    await post(ben, 'b'),
    await post(ben, 'c'),
    await post(ben, 'd'),
    await post(ben, 'e'),
  ];
  await actOn(early, ann, 'removeChannelPost');
  await manager.ask(`mutation { removeChannelPost(input: { id: "${spam.id}" }, reason: "Spam") { position } }`);
  await actOn(spam, ann, 'restorePost');
  const [{ createdAt: since }] = await log(manager, 'first: 1', 'createdAt');
  for (const each of [confirmed, illegal, deleted]) await actOn(each, ann, 'removeChannelPost');
  for (const mutation of ['restorePost', 'removeChannelPost']) await actOn(confirmed, manager, mutation);
  await server.ask(`mutation { removePost(input: { id: "${illegal.id}" }) { position } }`);
  await actOn(deleted, ben, 'deleteRemovedPost');
  await setRole(ben, 'NONE', ann);
  await setRole(ben, 'BANNED');
  await act(ann, 'updateChannel', 'name: "Mine" description: "Rude"');
  await act(manager, 'updateChannel', 'name: "Ours" description: "Rude"');
  expect(await revert({ since, by: server })).toEqual({
    'NAME SUPERSEDED': 1,
    'DESCRIPTION REVERTED': 1,
    'ROLE SUPERSEDED': 1,
    'POST SUPERSEDED': 2,
    'POST UNAVAILABLE': 1,
    'POST REVERTED': 1,
  });
  expect([await page(manager), await roleOf(ben), await read(manager, 'name description')]).toEqual([
    [],
    'BANNED',
    { name: 'Ours', description: 'Minutes' },
  ]);
  expect(await ben.ask(`{ removedPost(id: "${spam.id}") { reason } }`)).toEqual({ removedPost: { reason: 'Spam' } });
});

test('two managers are reverted in turn, although one is suspended and the other deleted', async () => {
  const { manager, ann, ben, addMember, setRole, act, read, roleOf, log, revert } = await openManagedClub('OPEN');
  const cy = await addMember();
  await setRole(ben, 'MANAGER', ann);
  for (const [by, role] of [
    [ann, 'NONE'],
    [ben, 'BANNED'],
  ] as const) {
    await setRole(cy, role, by);
    await act(by, 'updateChannel', `name: "${by.handle}"`);
  }
  await decide(site.root, ann, 'SUSPEND');
  await ben.act('deleteAccount', `password: "${password}"`);
  const [{ actor, actorId }] = await log(manager, 'first: 1', 'actor { id } actorId');
  for (const of of [actorId, ann.handle]) expect(await revert({ of })).toEqual({ 'NAME REVERTED': 1, 'ROLE REVERTED': 1 });
  expect([actor, await roleOf(cy), await read(cy, 'name')]).toEqual([null, 'MEMBER', { name: 'The <Committee>' }]);
});

test('several gateways can work on one revert, and it restores no post after its time has run out', async () => {
  const { id, manager, ann, ben, setRole, read, post } = await openManagedClub();
  await actOn(await post(ben, 'Old'), ann, 'removeChannelPost');
  await setRole(ben, 'BANNED', ann);
  const { services, node } = site.system;
  const now = vi.spyOn(services.clock, 'now').mockImplementation(() => Date.now() + limits.removalUndoMs);
  onTestFinished(() => now.mockRestore());
  const { sendTo, idOf } = directWrites(node);
  await sendTo(id as never, { type: 'RequestChannelRevert', revertId: id, managerId: idOf(ann.handle), since: 0, ineligible: [] });
  await site.system.caughtUp();
  while ((await Promise.all([1, 2, 3].map(() => advanceReverts(services)))).includes(true));
  now.mockRestore();
  expect(await read(manager, 'memberCount latestRevert { isFinished reverted skipped }')).toEqual({
    memberCount: 3,
    latestRevert: { isFinished: true, reverted: 1, skipped: 1 },
  });
});

test('what was erased does not return, and a replay gives equal tables', async () => {
  const { ann, ben, setRole, act, post, revert } = await openManagedClub();
  await actOn(await post(ben, 'Gone'), ann, 'removeChannelPost');
  await act(ann, 'updateChannel', 'name: "Mine" description: "Rude"');
  await setRole(ben, 'BANNED', ann);
  await site.system.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, quietOperation);
  expect(await revert()).toEqual({ 'NAME UNAVAILABLE': 1, 'DESCRIPTION UNAVAILABLE': 1, 'POST REVERTED': 1, 'ROLE REVERTED': 1 });
  expect(JSON.stringify(await site.system.runOperation({ job: 'replay', arguments: {} }, quietOperation))).not.toMatch(
    /"outcome":"(?!equal)/,
  );
});
