import { createRestAPIClient } from 'masto';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { userIdOf } from '../../../../src/events/ids.ts';
import { rankTrends } from '../../../../src/network/feeds/trends/ranking.ts';
import { newPostId } from '../../../../src/network/model/values/post-id.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { gql } from '../../../support/graphql-client.ts';
import { quietOperation, useModeratedSite, type Member } from '../../../support/moderated-site.ts';

const { site, join, decide } = useModeratedSite({ secondGateway: true });
const dayMs = 86_400_000;

let ann: Member, ben: Member, cyd: Member;
beforeEach(async () => void ([ann, ben, cyd] = await Promise.all([join(), join(), join()])));

async function rank(now = Date.now()) {
  await site.system.caughtUp();
  return rankTrends(site.system.services.database, now);
}

async function ranked(now?: number): Promise<string[]> {
  const { hashtags, postIds } = await rank(now);
  return [...hashtags.map(({ key }) => key), ...postIds];
}

/** Keeps the second gateway's ranking from being refreshed, as on a large site. */
async function freezeRanking(): Promise<void> {
  const spy = vi.spyOn(site.system.services.popular, 'trends').mockResolvedValue(await rank());
  onTestFinished(() => spy.mockRestore());
}

async function shown(names: readonly string[], viewer?: Member): Promise<string[]> {
  const query = '{ tags: trendingHashtags(first: 100) { name: tag } posts: trendingPosts(first: 100) { name: id } }';
  const { tags, posts } = await gql(site.system.urls[1], query, {}, viewer?.token);
  return [...tags, ...posts].map(({ name }) => name).filter((name) => names.includes(name));
}

/** Gives a hashtag and a post by `ann` just enough accounts. */
async function startTrend(tag: string, more?: object): Promise<[tag: string, postId: string]> {
  const { id } = await ann.post(`#${tag}`, more);
  await ben.post(`#${tag}`);
  for (const fan of [ben, cyd]) await fan.act('like', `id: "${id}"`);
  return [tag, id];
}

test('ranks by distinct accounts, and serves Mastodon apps with history and pagination', { tags: 'journey' }, async () => {
  const [, id] = await startTrend('café');
  await cyd.post('#Café');
  await ben.post('#loud');
  for (let count = 0; count < 5; count += 1) await ann.post('#loud #alone');
  const vain = await ann.post('Only one other person likes this');
  for (const fan of [ann, ben]) for (const action of ['like', 'repost']) await fan.act(action, `id: "${vain.id}"`);
  expect(await ranked()).toEqual(['cafe', 'loud', id]);
  expect(await ranked(Date.now() + 7 * dayMs)).toEqual([]);

  const masto = createRestAPIClient({ url: site.system.urls[0] });
  const pages = [];
  for await (const page of masto.v1.trends.tags.list({ limit: 1 })) pages.push(page.map(({ name }) => name));
  expect(pages).toEqual([['café'], ['loud']]);
  const [{ history }] = await cyd.app.get('trends/tags?offset=1');
  expect(history).toHaveLength(7);
  expect(history[0].day - history[1].day).toBe(86_400);
  expect(Number(history[0].uses) + Number(history[1].uses)).toBe(6);
  expect(await cyd.app.get('trends/statuses')).toMatchObject([{ favourited: true, favourites_count: 2 }]);
});

test('trends, search and Mastodon apps show the usual capitals, and `tag` stays in lower case', async () => {
  await ann.post('#HillRoad');
  await ben.post('#HillRoad');
  const { url } = await cyd.post('#HILLROAD');
  await freezeRanking();
  const query = `{ trendingHashtags(first: 100) { tag name }
    search(text: "hillr", type: HASHTAGS) { edges { node { ... on Hashtag { tag name } } } } }`;
  const { trendingHashtags, search } = await gql(site.system.urls[1], query);
  const usual = { tag: 'hillroad', name: 'HillRoad' };
  expect(trendingHashtags).toContainEqual(usual);
  expect(search.edges).toEqual([{ node: usual }]);
  const tag = { name: 'HillRoad', url: expect.stringMatching(/hillroad$/) };
  expect((await cyd.app.get('/api/v2/search?q=hillr')).hashtags).toMatchObject([tag]);
  expect(await cyd.app.get('tags/HillRoad')).toMatchObject(tag);
  expect((await cyd.app.get(`statuses/${url.split('/').at(-1)}`)).tags).toEqual([{ ...tag, name: 'HILLROAD' }]);
});

test('unlisted, followers-only and imported posts do not count', async () => {
  const before = await ranked();
  for (const fan of [ben, cyd]) await fan.act('follow', `handle: "${ann.handle}"`);
  for (const visibility of ['UNLISTED', 'FOLLOWERS']) await startTrend('quiet', { visibility });
  const { clock, random, commands, namespace } = site.system.services;
  const author = userIdOf(ann.handle as AccountKey, namespace);
  const earlier = { ...clock, now: () => clock.now() - 3_600_000 };
  await commands.send(author, { type: 'ImportPost', postId: newPostId(clock, random), text: '#quiet', history: {} });
  await commands.send(author, { type: 'CreatePost', postId: newPostId(earlier, random), text: '#quiet' });
  expect(await ranked()).toEqual(before);
});

test.each<[string, (id: string) => Promise<string>]>([
  ['deleted', (id) => ann.act('deletePost', `id: "${id}"`)],
  ['edited', (id) => ann.act('editPost', `id: "${id}" text: "Other" contentWarning: "Spoiler"`)],
  ['private', () => ann.act('lockAccount')],
  ['suspended', () => decide(site.mod, ann, 'SUSPEND')],
  ['limited', () => decide(site.mod, ann, 'LIMIT')],
  ['gone', () => ann.act('deleteAccount', 'password: "correct horse"')],
])('a trend ends at once when its post or author is %s', async (tag, change) => {
  const trend = await startTrend(tag);
  await freezeRanking();
  expect(await shown(trend)).toEqual(trend);
  expect(await change(trend[1])).toBe('ok');
  expect(await shown(trend)).toEqual([]);
  expect((await ranked()).filter((name) => trend.includes(name))).toEqual([]);
});

test('an author has at most three posts, and likes of suspended accounts do not count', async () => {
  const ids: string[] = [];
  for (let count = 0; count < 4; count += 1) ids.unshift((await startTrend('prolific'))[1]);
  expect((await ranked()).filter((name) => ids.includes(name))).toEqual(ids.slice(0, 3));
  await decide(site.mod, cyd, 'SUSPEND');
  expect((await ranked()).filter((name) => ids.includes(name))).toEqual([]);
});

test('blocks, mutes and muted words hide a trend from that viewer only', async () => {
  const trend = await startTrend('divisive');
  const viewers = await Promise.all([join(), join(), join(), join()]);
  await viewers[0].act('block', `handle: "${ann.handle}"`);
  await viewers[1].act('mute', `handle: "${ann.handle}"`);
  await viewers[2].act('muteWord', 'word: "divisive"');
  await ann.act('block', `handle: "${viewers[3].handle}"`);
  await expect.poll(() => shown(trend, cyd)).toEqual(trend);
  for (const viewer of viewers) expect(await shown(trend, viewer)).toEqual([]);
});

test('staff remove and restore entries, which the moderation log records and a replay preserves', async () => {
  const trend = await startTrend('spam');
  const inputs = ['tag: "#SPÄM"', `postId: "${trend[1]}"`];
  await ann.act('block', 'handle: "mod"');
  await freezeRanking();
  expect(await ben.act('removeTrend', inputs[0])).toBe('FORBIDDEN');
  const invalid = ['', inputs.join(), 'tag: "a b"', 'postId: "1"'].map((input) => site.mod.act('removeTrend', input));
  expect(await Promise.all(invalid)).toEqual(['BAD_USER_INPUT', 'BAD_USER_INPUT', 'tag-invalid', 'post-not-found']);
  for (const input of [...inputs, ...inputs]) expect(await site.mod.act('removeTrend', input)).toBe('ok');
  await site.system.runOperation({ job: 'replay', arguments: {} }, quietOperation);
  expect(await shown(trend)).toEqual([]);
  expect((await site.mod.ask('{ removedTrends { tag post { id } } }')).removedTrends).toEqual([
    { tag: null, post: { id: trend[1] } },
    { tag: 'späm', post: null },
  ]);

  for (const input of inputs) await site.mod2.act('restoreTrend', input);
  expect(await shown(trend)).toEqual(trend);
  const { moderation, standing } = await site.mod.ask(
    '{ moderation { record(first: 5) { kind by words post { text } } } standing { history { kind } } }',
  );
  expect(moderation.record).toMatchObject([
    { kind: 'TREND_RESTORED', by: 'mod2' },
    { kind: 'TREND_RESTORED', by: 'mod2' },
    { kind: 'TREND_REMOVED', by: 'mod', post: { text: '#spam' } },
    { kind: 'TREND_REMOVED', by: 'mod', words: '#späm' },
    { kind: expect.not.stringContaining('TREND') },
  ]);
  expect(standing.history).toEqual([{ kind: 'ROLE_GIVEN' }]);
});
