import { expect, test } from 'vitest';
import { directWrites } from '../../../support/direct-writes.ts';
import type { Member } from '../../../support/moderated-site.ts';
import { statementsOfEveryRound } from '../../../support/statements.ts';
import { userClient } from '../../../support/user-client.ts';
import { textsOf, useClubSite } from '../../content/channels/club-site.ts';

const { site, openClub, decide } = useClubSite();

async function profileOf({ handle }: Member, viewer: Pick<Member, 'ask'>, args = ''): Promise<string[]> {
  return textsOf((await viewer.ask(`{ user(handle: "${handle}") { posts(first: 20 ${args}) { edges { node { text } } } } }`)).user.posts);
}

const visitor = () => userClient(site.system.urls[0], 'nobody');

test('a profile shows each viewer the posts in the channels that they can read now, and then the history', async () => {
  const [closed, open] = [await openClub('APPROVAL'), await openClub('OPEN')];
  const { ann, ben, outsider } = closed;
  const direct = directWrites(site.system.node);
  await open.act(ann, 'joinChannel');
  const thread = await closed.post(ann, 'Private');
  await ann.post('Public');
  await open.post(ann, 'Open');
  await direct.post(ann.handle, { text: 'Old private', channel: closed.id, historyAt: 1, hasMedia: true });
  await direct.post(ann.handle, { text: 'Old public', historyAt: 2 });
  await direct.post(ann.handle, { text: 'Old open', channel: open.id, isOpen: true, historyAt: 3 });
  await ann.post('Reply', { inReplyTo: thread.id, media: [{ id: (await ann.upload()).id }] });
  await site.system.caughtUp();

  const [outside, withOpen] = [
    ['Public', 'Old public'],
    ['Open', 'Public', 'Old open', 'Old public'],
  ];
  const threads = ['Open', 'Public', 'Private', 'Old open', 'Old public', 'Old private'];
  expect(await profileOf(ann, ben)).toEqual(['Reply', ...threads]);
  expect(await profileOf(ann, ben, 'replies: false')).toEqual(threads);
  expect(await profileOf(ann, ben, 'onlyMedia: true')).toEqual(['Reply', 'Old private']);
  expect(await profileOf(ann, ben, 'includeChannels: false')).toEqual(outside);
  for (const viewer of [outsider, visitor()]) expect(await profileOf(ann, viewer)).toEqual(withOpen);

  await open.setRole(outsider, 'BANNED');
  expect(await profileOf(ann, outsider)).toEqual(outside);
  for (const user of [ben, ann]) {
    await closed.setRole(user, 'NONE');
    expect(await profileOf(ann, user)).toEqual(withOpen);
  }
});

test('the profile of a user who has written in no channel needs no statement', async () => {
  const { ann, ben, post } = await openClub('OPEN');
  await post(ann, 'Open');
  await ben.post('Public');
  const read = async () => expect(await profileOf(ben, ann)).toEqual(['Public']);
  expect((await statementsOfEveryRound(site.system, read)).filter((name) => name.startsWith('user-'))).toEqual([]);
});

test('mutes and limits hide them from everyone but the managers, as on the page of the channel', async () => {
  const { manager, ann, ben, outsider, post } = await openClub('OPEN');
  await post(ann, 'Open');
  for (const user of [manager, ben]) await user.act('mute', `handle: "${ann.handle}"`);
  const read = () => Promise.all([manager, ben, outsider].map((viewer) => profileOf(ann, viewer)));
  expect(await read()).toEqual([['Open'], [], ['Open']]);
  expect(await decide(site.mod, ann, 'LIMIT')).toBe('ok');
  expect(await read()).toEqual([['Open'], [], []]);
});

test('a private account’s posts in an open channel are listed only for its followers and the members', async () => {
  const { ann, ben, outsider, post } = await openClub('OPEN');
  await post(ann, 'Open');
  await outsider.act('follow', `handle: "${ann.handle}"`);
  await ann.ask('mutation { lockAccount(input: {}) { position } }');
  await site.system.caughtUp();
  const profiles = await Promise.all([ann, ben, outsider, site.root, visitor()].map((viewer) => profileOf(ann, viewer)));
  expect(profiles).toEqual([['Open'], ['Open'], ['Open'], [], []]);
});
