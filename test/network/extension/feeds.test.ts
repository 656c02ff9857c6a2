import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { Feed, FeedPost } from '../../../bin/extension.d.ts';
import { limits } from '../../../src/config/limits.ts';
import { createExtensionFeeds } from '../../../src/network/extension/feeds/declared.ts';
import { gql, gqlResponse } from '../../support/graphql-client.ts';
import { ensureUser, gqlAs } from '../../support/server-api.ts';
import { probe } from './probe.ts';
import { useProbeSystem } from './probe-system.ts';

const { site, logged, respond, url } = useProbeSystem();

const query = (name = 'probe') => `{ feed(name: "${name}") { edges { node { text } } } }`;
const textsOf = async (name?: string) =>
  (await site.bob.ask(query(name))).feed.edges.map(({ node }: { node: { text: string } }) => node.text);

let longId: string;
beforeAll(async () => {
  ({ id: longId } = await site.ada.post('The longest post'));
  await site.ada.post('Short');
  await site.ada.post('For followers', { visibility: 'FOLLOWERS' });
  await site.ada.act('follow', 'handle: "bob"');
  await site.bob.act('like', `id: "${longId}"`);
  await site.bob.post('Reply', { inReplyTo: longId });
  await ensureUser(url(), 'shop');
  const input = 'text: "With data" data: { price: 3 } topics: ["shop:hats"]';
  await gqlAs(url(), 'shop', `mutation { createPost(input: { ${input} }) { post { id } } }`);
  await site.system.caughtUp();
});

test("a feed ranks by the extension's own table, which it loads once", { tags: 'journey' }, async () => {
  const load = vi.fn<NonNullable<Feed['load']>>(async (posts, { sql }) => {
    const rows = await sql('select id, length from lengths where id = any($1)', [posts.map(({ id }) => id)]);
    return new Map(rows.map(({ id, length }) => [id, length]));
  });
  probe.feed = { load, score: (post, lengths) => (post.data ? null : lengths.get(post.id)) };
  expect(await textsOf()).toEqual(['The longest post', 'Short']);
  expect(load).toHaveBeenCalledOnce();
});

test('it sees the age, counts, topics, data and relationships of the posts that the viewer can read, and no others', async () => {
  const seen: FeedPost[] = [];
  probe.feed = { score: (post) => seen.push(post) };
  expect(await textsOf()).toEqual(['The longest post', 'Short', 'With data']);
  expect(seen).toHaveLength(3);
  expect(seen[0]).toMatchObject({ data: { price: 3 }, topics: ['shop:hats'], reason: 'RECENT', followsViewer: false });
  expect(seen[2]).toEqual({
    id: longId,
    userId: (await site.ada.ask('{ viewer { id } }')).viewer.id,
    channelId: null,
    ageHours: expect.closeTo(0.2, 0),
    likes: 1,
    reposts: 0,
    replies: 1,
    hasMedia: false,
    topics: [],
    data: null,
    reason: 'POPULAR',
    likedByFollows: 0,
    viewerLikes: true,
    isOwn: false,
    viewerFollows: false,
    followsViewer: true,
  });
});

test('a feed can replace a built-in one, and ignores a source that does not exist', async () => {
  const { services } = site.system;
  const sources = [{ user: 'ada' }, { user: 'nobody' }];
  const extension = { ...services.extension!, feeds: { top: { sources, score: (post: FeedPost) => -post.likes } } };
  const spy = vi
    .spyOn(services.extensionFeeds, 'get')
    .mockImplementation((name) => createExtensionFeeds(extension, services.clock).get(name));
  onTestFinished(() => spy.mockRestore());
  expect((await gql(site.system.urls[1], query('top'))).feed.edges).toEqual([
    { node: { text: 'Short' } },
    { node: { text: 'The longest post' } },
  ]);
});

const fail = (): never => {
  throw new Error('a secret');
};

test.each<[string, object, string]>([
  ['throws in score', { score: fail }, 'feeds.probe.score: the server log has the details'],
  ['throws in load', { load: fail }, 'feeds.probe.load: the server log has the details'],
  ['returns NaN', { score: () => Number.NaN }, 'it returned NaN; return a finite number'],
  ['returns Infinity', { score: () => Infinity }, 'it returned Infinity'],
  ['returns nothing', { score: () => undefined }, 'it returned undefined'],
  ['returns a string', { score: () => 'a secret' }, 'it returned a string'],
  ['is asynchronous and rejects', { score: async () => fail() }, 'make it synchronous'],
])('a feed that %s gets an error, and works again once it is correct', async (_, feed, words) => {
  probe.feed = feed;
  const { errors } = await respond(query());
  expect(errors).toMatchObject([{ message: expect.stringContaining(words), extensions: { code: 'INTERNAL' } }]);
  expect(JSON.stringify(errors)).not.toContain('a secret');
  expect(logged).toMatchObject([{ errorId: errors[0]!.extensions!['errorId'] }]);
  probe.feed = undefined;
  expect(await textsOf()).toHaveLength(3);
});

test('an endless loop is interrupted once, and only that feed pauses', async () => {
  const { endCursor } = (await site.bob.ask('{ feed(name: "probe", first: 1) { pageInfo { endCursor } } }')).feed.pageInfo;
  let calls = 0;
  probe.feed = {
    score() {
      for (calls += 1; ;);
    },
  };
  const responses = await Promise.all(Array.from({ length: 5 }, () => gqlResponse(site.system.urls[0], query())));
  for (const { errors } of responses)
    expect(errors).toMatchObject([{ message: expect.stringContaining('more than 500 ms'), extensions: { code: 'TIMEOUT' } }]);
  expect(calls).toBe(1);

  probe.feed = undefined;
  expect(await textsOf('also-probe')).toHaveLength(3);
  expect((await site.bob.ask(`{ feed(name: "probe", after: "${endCursor}") { edges { reason } } }`)).feed.edges).toHaveLength(2);
  const { clock } = site.system.services;
  const monotonicMs = clock.monotonicMs.bind(clock);
  const spy = vi.spyOn(clock, 'monotonicMs').mockImplementation(() => monotonicMs() + limits.feedPauseMs);
  onTestFinished(() => spy.mockRestore());
  expect(await textsOf()).toHaveLength(3);
});
