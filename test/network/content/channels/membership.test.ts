import { expect, test } from 'vitest';
import { download } from '../../../support/images.ts';
import { password } from '../../../support/lived-in/people.ts';
import { userClient } from '../../../support/user-client.ts';
import { handlesOf, notificationsOf, useClubSite } from './club-site.ts';
import { createLink } from '../channel-links/links.ts';

const { site, join, openClub } = useClubSite({ secondGateway: true });
const members = (role = 'MEMBER') => `members(role: ${role}) { edges { node { handle } } }`;

test('only the users whom the operator chooses can create channels', async () => {
  const user = await join();
  const create = (who: typeof user) => who.act('createChannel', 'name: "Bees" access: OPEN');
  const allow = (creators: string, by = site.root) =>
    by.ask(`mutation { setChannelCreators(creators: ${creators}) { userErrors { code } } }`);
  await allow('STAFF');
  expect([await create(user), await create(site.mod), await user.ask('{ mayCreateChannels }')]).toEqual([
    'FORBIDDEN',
    'ok',
    { mayCreateChannels: false },
  ]);
  await allow('NOBODY');
  expect(await create(site.root)).toBe('FORBIDDEN');
  await expect(allow('EVERYONE', site.mod)).rejects.toThrow(/operator|admin/i);
  await allow('EVERYONE');
  expect([await create(user), await user.act('createChannel', 'name: " " access: OPEN')]).toEqual(['ok', 'BAD_USER_INPUT']);
});

test("a description has room for a community's rules, and one that is too long is called a description", async () => {
  const founder = await join();
  const create = (length: number) =>
    founder.ask(
      `mutation { createChannel(input: { name: "Club" description: "${'x'.repeat(length)}" access: OPEN }) { channel { description } } }`,
    );
  expect(await create(5_000)).toEqual({ createChannel: { channel: { description: 'x'.repeat(5_000) } } });
  await expect(create(5_001)).rejects.toThrow(/The description can have at most 5,?000 characters/);
});

test('repeating a creation returns the same channel, and two users can use the same key', async () => {
  const [one, other] = [await join(), await join()];
  const create = async (user: typeof one) =>
    (
      await user.ask(
        'mutation { createChannel(input: { name: "Bees", access: OPEN, commandId: "1" }) { commandId channel { id memberCount } } }',
      )
    ).createChannel;
  const first = await create(one);
  expect(first).toMatchObject({ commandId: '1', channel: { memberCount: 1 } });
  expect(await create(one)).toEqual(first);
  expect((await create(other)).channel.id).not.toBe(first.channel.id);
});

test.for([
  ['outsider', 'NONE', 'BANNED'],
  ['ann', 'MEMBER', 'MANAGER'],
  ['ann', 'MANAGER', 'MEMBER'],
  ['ann', 'INVITED', 'NONE'],
  ['outsider', 'INVITED', 'NONE'],
  ['outsider', 'BANNED', 'NONE'],
] as const)('a request that left the role of %s at %s does not undo a later %s when it is retried', async ([who, role, later]) => {
  const { manager, act, roleOf, setRole, [who]: user } = await openClub('APPROVAL');
  const send = () => act(manager, 'setChannelRole', `user: "${user.handle}" role: ${role} commandId: "retried"`);
  expect([await setRole(user, role), await send(), await setRole(user, later), await send()]).toEqual(Array(4).fill('ok'));
  expect(await roleOf(user)).toBe(later);
});

test.for(['OPEN', 'APPROVAL'] as const)(
  'leaving a channel of kind %s as a non-member does not undo a later join when it is retried',
  async (access) => {
    const { outsider, act, roleOf } = await openClub(access);
    const leave = () => act(outsider, 'leaveChannel', 'commandId: "retried"');
    expect([await leave(), await act(outsider, 'joinChannel'), await leave()]).toEqual(['ok', 'ok', 'ok']);
    expect(await roleOf(outsider)).toBe(access === 'OPEN' ? 'MEMBER' : 'REQUESTED');
  },
);

test('a request without a command id that changes nothing writes nothing', async () => {
  const { outsider, act } = await openClub('OPEN');
  const before = await site.system.node.log.tail();
  expect(await act(outsider, 'leaveChannel')).toBe('ok');
  expect(await site.system.node.log.tail()).toEqual(before);
});

test("a member's use of a link does not undo their later departure when it is retried", async () => {
  const { id, manager, ann, act, roleOf } = await openClub('APPROVAL');
  const { code } = await createLink(manager, id);
  const use = () => ann.act('joinChannelByLink', `code: "${code}" commandId: "retried"`);
  expect([await use(), await act(ann, 'leaveChannel')]).toEqual(['ok', 'ok']);
  // An invitation makes the link valid for her again.
  await act(manager, 'setChannelRole', `user: "${ann.handle}" role: INVITED`);
  expect([await use(), await roleOf(ann)]).toEqual(['ok', 'INVITED']);
});

test('a transfer to the owner by staff does not undo a later transfer when it is retried', async () => {
  const { manager, ann, act, read, setRole } = await openClub('OPEN');
  await setRole(ann, 'MANAGER');
  const keep = () => act(site.root, 'transferChannel', `user: "${manager.handle}" commandId: "retried"`);
  expect([await keep(), await act(manager, 'transferChannel', `user: "${ann.handle}"`), await keep()]).toEqual(['ok', 'ok', 'ok']);
  expect(await read(ann, 'owner { handle }')).toEqual({ owner: { handle: ann.handle } });
});

test('retrying an invitation that accepted a request succeeds', async () => {
  const { manager, outsider, act, roleOf } = await openClub('APPROVAL');
  await act(outsider, 'joinChannel');
  const invite = () => act(manager, 'setChannelRole', `user: "${outsider.handle}" role: INVITED commandId: "retried"`);
  expect([await invite(), await invite(), await roleOf(outsider)]).toEqual(['ok', 'ok', 'MEMBER']);
});

test('a request waits for a manager, and only members see who is in a private channel', async () => {
  const { manager, ann, ben, outsider, act, read, roleOf, setRole } = await openClub('APPROVAL');
  expect(await setRole(outsider, 'MEMBER')).toBe('user-not-in-channel');
  await act(outsider, 'joinChannel');
  expect(await read(outsider, `name viewerRole memberCount ${members()}`)).toEqual({
    name: 'The <Committee>',
    viewerRole: 'REQUESTED',
    memberCount: null,
    members: { edges: [] },
  });
  expect(await read(ann, `requestCount ${members('REQUESTED')}`)).toEqual({ requestCount: 0, members: { edges: [] } });
  expect(handlesOf((await read(manager, members('REQUESTED'))).members)).toEqual([outsider.handle]);
  expect(await manager.ask('{ pendingChannelCount }')).toEqual({ pendingChannelCount: 1 });
  expect([await setRole(outsider, 'MEMBER', ann), await setRole(outsider, 'MEMBER', outsider)]).toEqual(
    Array(2).fill('not-a-channel-manager'),
  );

  await setRole(outsider, 'MEMBER');
  const seen = await read(outsider, `memberCount ${members()}`);
  expect([await roleOf(outsider), seen.memberCount, handlesOf(seen.members)]).toEqual([
    'MEMBER',
    4,
    [outsider, ben, ann, manager].map(({ handle }) => handle),
  ]);
});

test('a membership is not a follow that anyone can see, and a channel is not a user', async () => {
  const { id, manager, ann, outsider } = await openClub('APPROVAL');
  const { user } = await outsider.ask(
    `{ user(handle: "${ann.handle}") { followingCount following(first: 1) { edges { cursor } pageInfo { hasNextPage } } } }`,
  );
  expect(user).toEqual({ followingCount: 0, following: { edges: [], pageInfo: { hasNextPage: false } } });
  expect(await outsider.ask(`{ user(handle: "${id}") { id } }`)).toEqual({ user: null });
  for (const mutation of ['follow', 'unfollow', 'block']) expect(await outsider.act(mutation, `handle: "${id}"`)).toBe('user-not-found');
  expect(await notificationsOf(manager)).not.toContain('FOLLOW');
});

test('a channel that is joined by invitation does not exist for anyone else', async () => {
  const { id, outsider, act, read, roleOf, setRole } = await openClub('INVITATION');
  const listed = async (user: typeof outsider, list = 'ALL') =>
    JSON.stringify(await user.ask(`{ channels(list: ${list}, first: 100) { edges { node { id } } } }`)).includes(id);
  expect([await read(outsider, 'name'), await listed(outsider), await act(outsider, 'joinChannel')]).toEqual([
    null,
    false,
    'channel-not-found',
  ]);
  expect(await act(outsider, 'updateChannel', 'name: "Mine"')).toBe('channel-not-found');
  expect([await listed(site.mod), await act(site.mod, 'joinChannel')]).toEqual([true, 'channel-not-found']);

  await setRole(outsider, 'INVITED');
  expect([await roleOf(outsider), await listed(outsider, 'INVITED')]).toEqual(['INVITED', true]);
  await setRole(outsider, 'NONE');
  expect(await act(outsider, 'joinChannel')).toBe('channel-not-found');

  await setRole(outsider, 'INVITED');
  await act(outsider, 'joinChannel');
  expect([await listed(outsider, 'JOINED'), await listed(outsider, 'INVITED')]).toEqual([true, false]);
  await act(outsider, 'leaveChannel');
  expect(await act(outsider, 'joinChannel'), 'an invitation works once').toBe('channel-not-found');
});

test('a removed member can return to an open channel, and a banned one only after the ban', async () => {
  const { manager, ann, act, read, roleOf, setRole, post, page } = await openClub('OPEN');
  await post(manager, 'Hello');
  await setRole(ann, 'NONE');
  expect([await roleOf(ann), await act(ann, 'joinChannel'), await roleOf(ann)]).toEqual(['NONE', 'ok', 'MEMBER']);
  await ann.act('block', `handle: "${manager.handle}"`);
  expect(handlesOf((await read(manager, members())).members), 'a block does not hide from a manager').toContain(ann.handle);
  await ann.act('unblock', `handle: "${manager.handle}"`);

  await setRole(ann, 'BANNED');
  await act(ann, 'leaveChannel');
  expect([await act(ann, 'joinChannel'), await page(ann)]).toEqual(['banned-from-channel', []]);
  expect(await page(userClient(site.system.urls[1], ''))).toEqual(['Hello']);
  expect(handlesOf((await read(manager, members('BANNED'))).members)).toEqual([ann.handle]);
  await setRole(ann, 'NONE');
  expect([await act(ann, 'joinChannel'), await page(ann)]).toEqual(['ok', ['Hello']]);
});

test('the last manager cannot leave, and staff can replace one who is gone', async () => {
  const { manager, ann, ben, outsider, act, read, roleOf, setRole } = await openClub('APPROVAL');
  expect([await act(manager, 'leaveChannel'), await setRole(manager, 'MEMBER')]).toEqual(Array(2).fill('last-channel-manager'));
  expect(await setRole(ann, 'MANAGER', site.mod)).toBe('not-a-channel-manager');

  await setRole(ann, 'MANAGER');
  await manager.act('deleteAccount', `password: "${password}"`);
  expect(await act(ann, 'leaveChannel'), 'a deleted manager does not count').toBe('last-channel-manager');
  await ann.act('deleteAccount', `password: "${password}"`);
  expect(await read(ben, 'hasManager')).toEqual({ hasManager: false });

  await act(outsider, 'joinChannel');
  await act(site.mod, 'joinChannel');
  for (const user of [outsider, site.mod]) expect(await setRole(user, 'MANAGER', site.mod)).toBe('user-not-in-channel');
  expect([await setRole(ben, 'MANAGER', site.mod), await roleOf(ben)]).toEqual(['ok', 'MANAGER']);
});

test('a moderator cannot take over a private channel by suspending its manager', async () => {
  const { manager, act, setRole } = await openClub('APPROVAL');
  for (const user of [site.mod, site.root]) expect([await setRole(user, 'INVITED'), await act(user, 'joinChannel')]).toEqual(['ok', 'ok']);
  expect(await site.mod.act('decide', `handle: "${manager.handle}" measures: [SUSPEND] words: "Spam"`)).toBe('ok');
  expect([await setRole(site.mod, 'MANAGER', site.mod), await setRole(site.root, 'MANAGER', site.root)]).toEqual(['operators-only', 'ok']);
});

test('two managers who leave at once do not both succeed', async () => {
  const { manager, ann, act, setRole } = await openClub('OPEN');
  await setRole(ann, 'MANAGER');
  const results = await Promise.all([act(manager, 'leaveChannel'), act(ann, 'leaveChannel')]);
  expect(results.toSorted()).toEqual(['last-channel-manager', 'ok']);
});

test('managers change a channel, but never between open and private', async () => {
  const { manager, ann, act, read } = await openClub('APPROVAL');
  const picture = await manager.upload('avatar');
  expect(await act(ann, 'updateChannel', 'name: "Mine"')).toBe('not-a-channel-manager');
  expect(await act(manager, 'updateChannel', 'access: OPEN')).toBe('channel-access-fixed');
  await act(manager, 'updateChannel', `name: "Board" description: "Minutes" picture: "${picture.id}" access: INVITATION posting: MANAGERS`);
  const channel = await read(ann, 'name description access posting viewerMayPost picture { url }');
  expect(channel).toMatchObject({ name: 'Board', description: 'Minutes', access: 'INVITATION', posting: 'MANAGERS', viewerMayPost: false });
  expect((await download(channel.picture.url)).status).toBe(200);

  expect([await act(ann, 'deleteChannel'), await act(manager, 'deleteChannel')]).toEqual(['not-a-channel-manager', 'ok']);
  expect([await read(ann, 'name'), (await download(channel.picture.url)).status]).toEqual([null, 404]);
});

test('a suspension hides the posts until it is lifted, and members can still leave', async () => {
  const { manager, ann, ben, act, read, post, page, setRole } = await openClub('APPROVAL');
  await post(manager, 'Hello');
  expect([await act(manager, 'suspendChannel'), await act(site.mod, 'suspendChannel')]).toEqual(['FORBIDDEN', 'ok']);
  expect([await read(ann, 'status suspendedBy'), await read(site.root, 'suspendedBy'), await page(ann)]).toEqual([
    { status: 'SUSPENDED', suspendedBy: null },
    { suspendedBy: 'mod' },
    [],
  ]);
  await expect(post(ann, 'Anyone?')).rejects.toThrow('channel-suspended');
  expect([await setRole(ann, 'NONE'), await act(manager, 'deleteChannel'), await act(ben, 'leaveChannel')]).toEqual([
    'channel-suspended',
    'channel-suspended',
    'ok',
  ]);
  await act(site.mod, 'suspendChannel', 'suspended: false');
  expect([await page(ann), await page(ben)]).toEqual([['Hello'], []]);
});

test('a user who was removed can come back with a command id, to a channel and to an account', async () => {
  const { ann, ben, act, roleOf, setRole } = await openClub('OPEN');
  await setRole(ann, 'NONE');
  await act(ann, 'joinChannel', 'commandId: "back"');
  expect(await roleOf(ann)).toBe('MEMBER');

  expect([
    await ann.act('follow', `handle: "${ben.handle}"`),
    await ben.act('removeFollower', `handle: "${ann.handle}"`),
    await ann.act('follow', `handle: "${ben.handle}" commandId: "again"`),
  ]).toEqual(['ok', 'ok', 'ok']);
  const { user } = await ann.ask(`{ user(handle: "${ben.handle}") { followers { edges { node { handle } } } } }`);
  expect(handlesOf(user.followers)).toEqual([ann.handle]);
});
