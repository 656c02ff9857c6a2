import { beforeEach, expect, test } from 'vitest';
import type { Command } from '../../../../src/actors/decider.ts';
import { userIdOf } from '../../../../src/events/ids.ts';
import { newPostId, type PostId } from '../../../../src/network/model/values/post-id.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { useFeedSite } from './feed-site.ts';

const { site, join, joinMany, decide, page, texts, respond, postLiked, createChannel } = useFeedSite({ rates: 'off' });
const dayMs = 86_400_000;

let ann: Member, ben: Member, cyd: Member, dee: Member;
beforeEach(async () => void ([ann, ben, cyd, dee] = (await joinMany(4)) as [Member, Member, Member, Member]));

const top = (source: string, more = '') => `name: "top" source: { ${source} } ${more}`;
const topOf = ({ handle }: Member, more?: string) => top(`user: "${handle}"`, more);
const among = (all: readonly string[], ...wanted: string[]) => all.filter((text) => wanted.includes(text));

async function postAgo(author: Member, text: string, ageMs: number): Promise<string> {
  const { clock, random, commands, namespace } = site.system.services;
  const postId = newPostId({ ...clock, now: () => clock.now() - ageMs }, random);
  await commands.send(userIdOf(author.handle as AccountKey, namespace), { type: 'ImportPost', postId, text, history: {} });
  return postId;
}

test('ranks by likes, reposts and replies, on the site and in each source', { tags: 'journey' }, async () => {
  await ann.post('ignored #walk');
  await postLiked(ann, 'liked #walk', [ben]);
  const best = await postLiked(ann, 'all three #walk', [ben]);
  await cyd.act('repost', `id: "${best}"`);
  const reply = await dee.post('a reply', { inReplyTo: best });
  for (const fan of [ann, ben, cyd]) await fan.act('like', `id: "${reply.id}"`);
  await postLiked(ben, 'twice', [ann, cyd]);
  await dee.act('follow', `handle: "${ann.handle}"`);

  expect(await texts(undefined, 'name: "top"')).toEqual(['all three #walk', 'twice', 'liked #walk']);
  for (const source of [`user: "${ann.handle}"`, 'tag: "#Walk"', 'home: true'])
    expect(await texts(dee, top(source))).toEqual(['all three #walk', 'liked #walk']);
});

test('a period includes only the posts that were written in it', async () => {
  for (const days of [0.5, 3, 20, 40]) await ben.act('like', `id: "${await postAgo(ann, `${days}`, days * dayMs)}"`);
  expect(await texts(ben, topOf(ann, 'period: DAY'))).toEqual(['0.5']);
  expect(await texts(ben, topOf(ann))).toEqual(['0.5', '3']);
  expect(await texts(ben, topOf(ann, 'period: MONTH'))).toEqual(['0.5', '3', '20']);
});

test('each account counts once, and authors, bookmarks, and followers-only and hidden replies count for nothing', async () => {
  await postLiked(ann, 'two fans', [ben, cyd]);
  const chatty = await ann.post('one replier');
  for (let count = 0; count < 4; count += 1) await ben.post('again', { inReplyTo: chatty.id });
  const id = await postLiked(ann, 'nobody', [ann]);
  await ann.act('repost', `id: "${id}"`);
  await ann.post('myself', { inReplyTo: id });
  await ben.act('bookmark', `id: "${id}"`);
  await ben.post('in private', { inReplyTo: id, visibility: 'FOLLOWERS' });
  expect(await ann.act('hideAnswer', `id: "${(await cyd.post('rude', { inReplyTo: id })).id}"`)).toBe('ok');
  expect(await texts(dee, topOf(ann))).toEqual(['two fans', 'one replier']);
});

test.each([
  ['LIMIT', 'UNLIMIT'],
  ['SUSPEND', 'RESTORE'],
])('the reactions of an account lift nothing between %s and %s, also after a replay', async (measure, undo) => {
  const lifted = await postLiked(ann, 'lifted', [cyd]);
  await cyd.act('repost', `id: "${lifted}"`);
  await cyd.post('me too', { inReplyTo: lifted });
  const honest = await postLiked(ann, 'honest', [ben]);
  await postLiked(ann, 'newer', [dee]);
  expect(await texts(dee, topOf(ann))).toEqual(['lifted', 'newer', 'honest']);

  expect(await decide(site.mod, cyd, measure)).toBe('ok');
  // A suspended account cannot do this.
  await cyd.act('like', `id: "${honest}"`);
  expect(await texts(dee, topOf(ann))).toEqual(['newer', 'honest']);
  await site.system.runOperation({ job: 'replay', arguments: {} }, quietOperation);
  expect(await texts(dee, topOf(ann))).toEqual(['newer', 'honest']);

  expect(await decide(site.mod, cyd, undo)).toBe('ok');
  expect((await texts(dee, topOf(ann)))[0]).toBe('lifted');
});

test('follows edits, removals, restorations and the deletion of a fan', async () => {
  const id = await postLiked(ann, '#before', [ben]);
  await ann.act('editPost', `id: "${id}" text: "#after"`);
  expect([await texts(dee, top('tag: "before"')), await texts(dee, top('tag: "after"'))]).toEqual([[], ['#after']]);
  expect(await decide(site.mod, ann, 'DELETE', `postId: "${id}"`)).toBe('ok');
  expect(await texts(dee, top('tag: "after"'))).toEqual([]);
  expect(await site.mod.act('restorePost', `id: "${id}"`)).toBe('ok');
  expect(await texts(dee, top('tag: "after"'))).toEqual(['#after']);
  await ben.act('deleteAccount', 'password: "correct horse"');
  await expect.poll(() => texts(dee, top('tag: "after"'))).toEqual([]);
});

test('a channel is ranked only for its readers, and joins other lists only on request', async () => {
  const [open, closed] = [await createChannel(ann, 'OPEN', [ben]), await createChannel(ann, 'INVITATION', [ben])];
  await postLiked(ann, 'open #club', [ben], { channel: open });
  await postLiked(ann, 'closed #club', [ben], { channel: closed });
  const both = ['closed #club', 'open #club'];

  expect(await texts(ben, top(`channel: "${closed}"`))).toEqual(['closed #club']);
  expect(await texts(undefined, top(`channel: "${open}"`))).toEqual(['open #club']);
  expect(await texts(ben, top('home: true'))).toEqual(both);
  await expect(page(dee, top(`channel: "${closed}"`))).rejects.toThrow('BAD_USER_INPUT');
  for (const feed of ['name: "top"', top('tag: "club"'), topOf(ann)]) {
    expect(among(await texts(ben, feed), ...both)).toEqual([]);
    expect(among(await texts(dee, `${feed} includeChannels: true`), ...both)).toEqual(['open #club']);
    expect(among(await texts(ben, `${feed} includeChannels: true`), ...both)).toEqual(feed === 'name: "top"' ? ['open #club'] : both);
  }
});

test("a stranger cannot collect a private account's posts in open channels", async () => {
  const channel = await createChannel(cyd, 'OPEN', [ann, ben]);
  await ben.act('follow', `handle: "${ann.handle}"`);
  await postLiked(ann, 'in the open', [ben], { channel });
  expect(await ann.act('lockAccount')).toBe('ok');
  const feed = topOf(ann, 'includeChannels: true');
  for (const viewer of [dee, undefined]) expect(await texts(viewer, feed)).toEqual([]);
  for (const viewer of [ann, ben]) expect(await texts(viewer, feed)).toEqual(['in the open']);
});

test("only followers find followers-only posts among a user's best, and unlisted ones are not among the site's", async () => {
  await ben.act('follow', `handle: "${ann.handle}"`);
  await postLiked(ann, 'unlisted', [ben], { visibility: 'UNLISTED' });
  await postLiked(ann, 'followers', [ben], { visibility: 'FOLLOWERS' });
  expect(await texts(ben, topOf(ann))).toEqual(['followers', 'unlisted']);
  expect(await page(dee, topOf(ann), { first: 1 })).toMatchObject({ texts: ['unlisted'], hasNextPage: false });
  expect(among(await texts(ben, 'name: "top"'), 'unlisted', 'followers')).toEqual([]);
});

test('an author who opted out of suggestions is ranked only where the viewer chose them', async () => {
  await postLiked(ann, 'shy #hush', [ben]);
  await ben.act('follow', `handle: "${ann.handle}"`);
  expect(await ann.act('changePrivacy', 'notSuggested: true')).toBe('ok');
  for (const feed of ['name: "top"', top('tag: "hush"')]) expect(await texts(dee, feed)).not.toContain('shy #hush');
  for (const feed of [topOf(ann), top('home: true')]) expect(await texts(ben, feed)).toEqual(['shy #hush']);
});

test.each([
  ['name: "tpo"', 'BAD_USER_INPUT', 'top'],
  ['name: "constructor"', 'BAD_USER_INPUT', 'use top, for-you'],
  [top(''), 'BAD_USER_INPUT', 'exactly one'],
  [top('tag: "a" user: "mod"'), 'BAD_USER_INPUT', 'exactly one'],
  [top('tag: "a b"'), 'BAD_USER_INPUT', 'hashtag'],
  [top('user: "nobody"'), 'BAD_USER_INPUT', 'ser'],
  [top('channel: "1"'), 'BAD_USER_INPUT', 'channel'],
  [top('home: true'), 'UNAUTHENTICATED', 'og in'],
])('a visitor who asks for %s gets %s', async (feed, code, words) => {
  expect((await respond(undefined, feed)).errors).toMatchObject([{ message: expect.stringContaining(words), extensions: { code } }]);
});

test('one request can rank only ten feeds', async () => {
  const query = (count: number) =>
    `{ ${Array.from({ length: count }, (_, index) => `f${index}: feed(name: "top" first: 1) { edges { reason } }`).join(' ')} }`;
  await ann.ask(query(10));
  await expect(ann.ask(query(11))).rejects.toThrow('at most 10 feeds');
});

test('finds a popular post behind a thousand newer ones, and the posts of other authors behind a flood by one', async () => {
  const { clock, random, commands, namespace } = site.system.services;
  const idOf = ({ handle }: Member) => userIdOf(handle as AccountKey, namespace);
  const [spammer, accomplice] = [await join(), await join()];
  const authorId = idOf(spammer);
  const postIds = Array.from({ length: 1_100 }, () => newPostId(clock, random));
  async function sendForEach(sender: Member, toCommand: (postId: PostId) => Command): Promise<void> {
    for (let start = 0; start < postIds.length; start += 100)
      await Promise.all(postIds.slice(start, start + 100).map((postId) => commands.send(idOf(sender), toCommand(postId))));
  }
  const bestOf = async (feed: string) => (await texts(dee, feed)).filter((text) => text.includes('#flood')).slice(0, 2);

  await cyd.post('unnoticed');
  await postLiked(ann, 'modest #flood', [ben]);
  await postLiked(ann, 'favorite #flood', [ben, cyd, dee]);
  await sendForEach(spammer, (postId) => ({ type: 'CreatePost', postId, text: '#flood' }));
  for (const fan of [spammer, accomplice]) await sendForEach(fan, (postId) => ({ type: 'LikePost', postId, authorId }));
  for (const feed of ['name: "top"', top('tag: "flood"')]) expect(await bestOf(feed)).toEqual(['favorite #flood', '#flood']);

  // Here the likes of the accomplice still count, but one author must not take the place of all others.
  const newcomer = await join();
  expect(await newcomer.act('block', `handle: "${spammer.handle}"`)).toBe('ok');
  for (const feed of ['name: "top"', 'name: "for-you"'])
    expect(await texts(newcomer, feed)).toEqual(expect.arrayContaining(['favorite #flood', 'modest #flood']));
  expect(await texts(newcomer, 'name: "for-you"')).toContain('unnoticed');

  expect(await decide(site.mod, accomplice, 'SUSPEND')).toBe('ok');
  for (const feed of ['name: "top"', top('tag: "flood"')]) expect(await bestOf(feed)).toEqual(['favorite #flood', 'modest #flood']);
});
