import { expect, test } from 'vitest';
import { password } from '../../../support/lived-in/people.ts';
import { createLink } from '../channel-links/links.ts';
import { homeOf, textsOf, useClubSite } from './club-site.ts';

const { site, decide, openClub } = useClubSite();

test('a new manager can neither remove the other managers nor delete the channel', async () => {
  const { manager, ann, ben, setRole, act, read } = await openClub('INVITATION');
  await setRole(ann, 'MANAGER');
  await setRole(ben, 'MANAGER', ann);
  for (const target of [manager, ben])
    for (const role of ['MEMBER', 'NONE', 'BANNED']) expect(await setRole(target, role, ann)).toBe('not-the-channel-owner');
  expect(await act(ann, 'deleteChannel')).toBe('not-the-channel-owner');
  expect(await read(ann, 'viewerIsOwner owner { handle }')).toEqual({ viewerIsOwner: false, owner: { handle: manager.handle } });
  expect([await setRole(ben, 'MEMBER', ben), await setRole(ann, 'BANNED'), await act(manager, 'deleteChannel')]).toEqual([
    'ok',
    'ok',
    'ok',
  ]);
});

test('a manager who was just promoted can remove earlier posts and ban earlier members', async () => {
  const { ann, ben, setRole, post } = await openClub('OPEN');
  const spam = await post(ben, 'Spam');
  await setRole(ann, 'MANAGER');
  expect([await ann.act('removeChannelPost', `id: "${spam.id}"`), await setRole(ben, 'BANNED', ann)]).toEqual(['ok', 'ok']);
});

test('the next manager becomes the owner when the owner steps down, but not while the owner is suspended', async () => {
  const { manager, ann, ben, setRole, act, read } = await openClub('APPROVAL');
  for (const user of [ann, ben]) await setRole(user, 'MANAGER');
  await setRole(manager, 'MEMBER');
  await setRole(manager, 'MANAGER', ann);
  expect(await read(manager, 'owner { handle }')).toEqual({ owner: { handle: ann.handle } });
  await decide(site.root, ann, 'SUSPEND');
  expect([await setRole(ann, 'BANNED', ben), await act(ben, 'deleteChannel')]).toEqual(Array(2).fill('not-the-channel-owner'));
});

test('the owner hands the channel to a chosen manager, and everyone keeps their role, links and invitations', async () => {
  const { id, manager, ann, ben, outsider, setRole, act, read, roleOf } = await openClub('APPROVAL');
  const toBen = `user: "${ben.handle}"`;
  await setRole(ann, 'MANAGER');
  expect(await act(manager, 'transferChannel', toBen)).toBe('user-not-a-channel-manager');
  await setRole(ben, 'MANAGER');
  await setRole(outsider, 'INVITED');
  const { code } = await createLink(manager, id);
  expect([await act(outsider, 'transferChannel', toBen), await act(ann, 'transferChannel', toBen)]).toEqual([
    'not-a-channel-manager',
    'not-the-channel-owner',
  ]);
  for (const _ of ['request', 'retry']) expect(await act(manager, 'transferChannel', `${toBen} commandId: "once"`)).toBe('ok');
  expect(await read(ben, 'viewerIsOwner links { code }')).toEqual({ viewerIsOwner: true, links: [{ code }] });
  expect(await Promise.all([manager, ann, outsider].map(roleOf))).toEqual(['MANAGER', 'MANAGER', 'INVITED']);
  expect([await setRole(ann, 'MEMBER'), await setRole(manager, 'MEMBER', ben)]).toEqual(['not-the-channel-owner', 'ok']);

  expect(await ben.act('deleteAccount', `password: "${password}"`)).toBe('ok');
  expect(await act(ann, 'deleteChannel')).toBe('ok');
});

test('staff replace an absent owner on the record, but cannot take a private channel or that of other staff', async () => {
  const { id, manager, ann, ben, setRole, act, read, roleOf } = await openClub('APPROVAL');
  const { mod, mod2, root } = site;
  await act(mod2, 'joinChannel');
  for (const user of [mod2, ann]) await setRole(user, 'MANAGER');
  await decide(root, manager, 'SUSPEND');
  const transfer = (by: typeof mod, to: typeof mod) => act(by, 'transferChannel', `user: "${to.handle}"`);
  expect([await transfer(mod, mod), await transfer(mod, ben)]).toEqual(Array(2).fill('user-not-a-channel-manager'));
  expect([await transfer(mod2, mod2), await transfer(mod, ann)]).toEqual(['operators-only', 'ok']);
  expect([await roleOf(mod), await roleOf(mod2), await setRole(manager, 'NONE', ann)]).toEqual(['NONE', 'MANAGER', 'ok']);
  const { moderation } = await root.ask(
    `{ moderation { channelCase(id: "${id}") { owner { handle } history { by channel { measures manager } } } } }`,
  );
  expect(moderation.channelCase).toEqual({
    owner: { handle: ann.handle },
    history: [{ by: 'mod', channel: { measures: ['TRANSFER_OWNERSHIP'], manager: ann.handle } }],
  });
  const { log } = await read(ann, 'log { edges { node { action authority actorId } } }');
  expect(log.edges[1].node).toEqual({ action: 'OWNER_CHANGED', authority: 'STAFF', actorId: null });
  expect([await transfer(ann, mod2), await transfer(mod, ann)]).toEqual(['ok', 'operators-only']);
});

test('a manager sees and removes the posts of a member who blocks them, but cannot answer them', async () => {
  const { manager, ann, ben, page, post } = await openClub('APPROVAL');
  await ann.act('block', `handle: "${manager.handle}"`);
  const { id: thread } = await post(ben, 'Agenda');
  const { id } = await post(ann, 'An accusation');
  await ann.post('Another one', { inReplyTo: thread });
  expect(await page(manager)).toEqual(['Another one', 'An accusation', 'Agenda']);
  const seen = await manager.ask(
    `{ own: post(id: "${id}") { text author { handle } } thread: post(id: "${thread}") { replies { edges { node { text } } } } }`,
  );
  expect([seen.own, textsOf(seen.thread.replies)]).toEqual([{ text: 'An accusation', author: { handle: ann.handle } }, ['Another one']]);
  const view = await manager.ask(`{ post(id: "${thread}") { linesBelow(first: 5) { post { text } } } }`);
  expect(view.post.linesBelow).toEqual([{ post: { text: 'Another one' } }]);
  expect(await homeOf(manager)).toEqual(['Agenda']);
  expect([await manager.act('like', `id: "${id}"`), await manager.act('createPost', `text: "No" inReplyTo: "${id}"`)]).toEqual([
    'blocked',
    'blocked',
  ]);
  expect(await manager.act('removeChannelPost', `id: "${id}"`)).toBe('ok');
  expect(await page(ben)).toEqual(['Another one', 'Agenda']);
});

test('staff cannot be banned from an open channel, and lift a ban from before they were staff', async () => {
  const { ann, ben, setRole, act, page, post } = await openClub('OPEN');
  await post(ben, 'News');
  expect([await setRole(site.root, 'BANNED'), await setRole(ann, 'BANNED'), await act(ann, 'joinChannel')]).toEqual([
    'cannot-ban-staff',
    'ok',
    'banned-from-channel',
  ]);
  await site.root.act('setModerator', `handle: "${ann.handle}" moderator: true`);
  expect([await act(ann, 'joinChannel'), await page(ann)]).toEqual(['ok', ['News']]);
});
