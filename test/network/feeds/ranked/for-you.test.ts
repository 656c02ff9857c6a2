import { beforeEach, expect, test } from 'vitest';
import type { Member } from '../../../support/moderated-site.ts';
import { useFeedSite } from './feed-site.ts';

const { site, join, joinMany, decide, page, texts, postLiked, createChannel } = useFeedSite({ rates: 'off' });
const forYou = 'name: "for-you"';

let viewer: Member, friend: Member, stranger: Member, fan: Member;
beforeEach(async () => {
  [viewer, friend, stranger, fan] = (await joinMany(4)) as [Member, Member, Member, Member];
  await viewer.act('follow', `handle: "${friend.handle}"`);
});

/** The reason of each of the posts that is in the viewer's feed. */
async function reasonsFor(ids: readonly string[], more = '', after?: string) {
  const { edges } = await page(viewer, `${forYou} ${more}`, { after });
  return ids
    .map((id) => edges.find(({ node }) => node.id === id))
    .map((edge) => edge && [edge.reason, edge.reasonUser?.handle].join(' ').trim());
}

test('mixes what follows posted, reposted and liked with what is popular, and says why', { tags: 'journey' }, async () => {
  const posted = await postLiked(friend, 'posted', []);
  const reposted = await postLiked(await join(), 'reposted', []);
  await friend.act('repost', `id: "${reposted}"`);
  const ids = [
    posted,
    reposted,
    await postLiked(stranger, 'liked', [friend]),
    await postLiked(stranger, 'popular', [fan, site.mod]),
    await postLiked(stranger, 'recent', [fan]),
    await postLiked(viewer, 'own', [fan]),
    await postLiked(friend, 'a reply', [fan], { inReplyTo: posted }),
  ];
  const { handle } = friend;
  expect(await reasonsFor(ids)).toEqual(['FOLLOWED', `REPOSTED ${handle}`, `LIKED ${handle}`, 'POPULAR', 'RECENT', undefined, undefined]);
  expect((await texts(viewer, forYou))[0]).toBe('posted');
  for (const newcomer of [await join(), undefined])
    expect(await texts(newcomer, forYou)).toEqual(expect.arrayContaining(['posted', 'reposted', 'liked', 'popular', 'recent', 'own']));
});

test("the viewer's own repost does not make a stranger's post a followed one", async () => {
  const id = await postLiked(stranger, 'reposted', []);
  await viewer.act('repost', `id: "${id}"`);
  expect(await reasonsFor([id])).toEqual(['RECENT']);
});

test('one author has at most three posts on a page, however popular they are', async () => {
  for (let count = 0; count < 25; count += 1) await postLiked(friend, 'loud', [fan]);
  for (const author of await joinMany(10)) for (let count = 0; count < 3; count += 1) await author.post('quiet');
  const first = await texts(viewer, forYou, { first: 20 });
  expect(first).toHaveLength(20);
  expect(first.filter((text) => text === 'loud')).toHaveLength(3);
});

test('an author who opted out of suggestions reaches only those who follow them', async () => {
  const ids = [
    await postLiked(friend, 'followed', [fan]),
    await postLiked(stranger, 'liked', [friend, fan]),
    await postLiked(stranger, 'new', []),
  ];
  for (const author of [friend, stranger]) await author.act('changePrivacy', 'notSuggested: true');
  expect(await reasonsFor(ids)).toEqual(['FOLLOWED', undefined, undefined]);
});

test.each<[string, () => Promise<string>, string]>([
  ['opts out of suggestions', () => friend.act('changePrivacy', 'notSuggested: true'), 'POPULAR'],
  ['is muted', () => viewer.act('mute', `handle: "${friend.handle}"`), 'POPULAR'],
  ['has their reposts hidden', () => viewer.act('setFollowOptions', `handle: "${friend.handle}" hideReposts: true`), 'POPULAR'],
  ['is limited', () => decide(site.mod, friend, 'LIMIT'), 'RECENT'],
  ['is suspended', () => decide(site.mod, friend, 'SUSPEND'), 'RECENT'],
])('a like recommends nothing once the friend %s', async (_, change, reason) => {
  const id = await postLiked(stranger, 'liked', [friend, fan]);
  expect(await reasonsFor([id])).toEqual([`LIKED ${friend.handle}`]);
  expect(await change()).toBe('ok');
  expect(await reasonsFor([id])).toEqual([reason]);
});

test('a later page does not name a friend who has taken their like back', async () => {
  await friend.post('first');
  const id = await postLiked(stranger, 'liked', [friend]);
  const { endCursor } = await page(viewer, forYou, { first: 1 });
  expect(await reasonsFor([id], '', endCursor)).toEqual([`LIKED ${friend.handle}`]);
  await friend.act('unlike', `id: "${id}"`);
  expect(await reasonsFor([id], '', endCursor)).toEqual(['LIKED']);
});

test("what a friend likes in private, or bookmarks, does not show in the viewer's feed", async () => {
  await friend.act('follow', `handle: "${stranger.handle}"`);
  const [open, closed] = [await createChannel(stranger, 'OPEN', [friend]), await createChannel(stranger, 'INVITATION', [friend])];
  const ids = [];
  for (const more of [{ visibility: 'FOLLOWERS' }, { visibility: 'UNLISTED' }, { sensitive: true }, { channel: closed }, { channel: open }])
    ids.push(await postLiked(stranger, 'private', [friend], more));
  ids.push(await postLiked(stranger, 'bookmarked', []));
  await friend.act('bookmark', `id: "${ids.at(-1)}"`);
  const hidden = [undefined, undefined, undefined, undefined];
  expect(await reasonsFor(ids)).toEqual([...hidden, undefined, 'RECENT']);
  expect(await reasonsFor(ids, 'includeChannels: true')).toEqual([...hidden, `LIKED ${friend.handle}`, 'RECENT']);
});
