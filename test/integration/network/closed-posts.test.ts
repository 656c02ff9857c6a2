import { afterAll, beforeAll, expect, test } from 'vitest';
import { userStreamOf } from '../../../src/events/ids.ts';
import type { UserId } from '../../../src/events/ids.ts';
import { numberOf } from '../../../src/events/position.ts';
import { newPostId } from '../../../src/network/posts/events.ts';
import type { PostCreated, PostDeleted } from '../../../src/network/posts/events.ts';
import { gql, register } from '../../support/graphql-client.ts';
import { subscribeLive } from '../../support/live-entries.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem } from '../../support/whole-system.ts';
import type { WholeSystem } from '../../support/whole-system.ts';

let system: WholeSystem;
beforeAll(async () => {
  system = await startWholeSystem({ operators: '*' });
});
afterAll(() => system?.stop());

const node = '{ node { id text } }';
const page = `{ edges ${node} }`;

// No command writes such posts yet, so they go straight into the log, between two open ones that every reader has to show.
test('posts for followers, or of an unknown visibility, reach no reader and hold up none', async () => {
  const { log, clock, random } = system.node;
  const [url] = system.urls;
  const [ada, bob] = [await register(url, 'ada'), await register(url, 'bob')];
  const ask = (document: string) => gql(url, document, {}, bob.token);
  const { root, launched } = await ask(`mutation { follow(input: { handle: "ada" }) { position }
    root: createPost(input: { text: "root" }) { post { id } } launched: launchTracker(input: { track: ["moth"] }) { position tracker { id } } }`);

  async function append(event: PostCreated | PostDeleted) {
    const stream = userStreamOf(ada.userId as UserId);
    await log.append(stream, await log.head(stream), { time: clock.now(), events: [event] });
    await system.caughtUp();
    return { id: event.postId, path: `/@ada/${numberOf((await log.tail())!.position)}` };
  }
  const write = (word: string, visibility?: string) =>
    append({
      type: 'PostCreated',
      postId: newPostId(clock, random),
      text: `${word} moth #moth #moth${word} @bob`,
      inReplyTo: { postId: root.post.id, authorId: bob.userId as UserId },
      ...(visibility && { details: { visibility: visibility as 'followers' } }),
    });
  const since = `since: "${launched.position}"`;
  const subscribe = () =>
    [
      `homeTimeline(${since}) ${node}`,
      `homeTimelineChanges(${since}) { ... on PostAdded { edge ${node} } ... on PostRemoved { id } }`,
      `userTimeline(handle: "ada", ${since}) ${node}`,
      `publicTimeline(${since}) ${node}`,
      `hashtagTimeline(tag: "moth", ${since}) ${node}`,
      `notifications(${since}) { node { post { id text } } }`,
      `trackedMessages(trackerId: "${launched.tracker.id}", ${since}) ${node}`,
    ].map((field) => ({
      field,
      ...subscribeLive(`${url.replace('http', 'ws')}/graphql`, 'it', { query: `subscription { it: ${field} }` }, bob.token),
    }));
  const live = subscribe();
  await write('opening');
  for (const { field, entries } of live) await eventually(() => entries.length, field);

  const closed = [];
  for (const visibility of ['followers', 'unheard-of', 'followers', 'unheard-of']) closed.push(await write('canary', visibility));
  for (const { id } of closed.slice(2)) await append({ type: 'PostDeleted', postId: id });
  const last = await write('ending');
  const secrets = new RegExp(['canary', ...closed.map(({ id }) => id)].join('|'));

  for (const { field, entries } of [...live, ...subscribe()]) {
    await eventually(() => JSON.stringify(entries).includes('ending'), field);
    expect.soft(entries, field).toHaveLength(2);
    expect.soft(JSON.stringify(entries), field).not.toMatch(secrets);
  }
  expect.soft((await ask('{ machineRoom { posts { post { id } } } }')).machineRoom.posts).toHaveLength(3);

  const fields = [
    // Memory gives pages by `first`, and PostgreSQL those by `last`.
    ...['first: 20', 'last: 20'].flatMap((range) => [
      `homeTimeline(${range}) ${page}`,
      `publicTimeline(${range}) ${page}`,
      `user(handle: "ada") { posts(${range}) ${page} }`,
    ]),
    `hashtagTimeline(tag: "moth") ${page}`,
    `post(id: "${root.post.id}") { replies ${page} thread { id text } }`,
    'notifications { edges { node { post { id text } } } }',
    'search(text: "moth", type: POSTS) { edges { node { ... on Post { id text } } } }',
    'search(text: "moth", type: HASHTAGS) { edges { node { ... on Hashtag { tag } } } }',
    `tracker(id: "${launched.tracker.id}") { messages ${page} }`,
    'machineRoom { posts { post { id text } } }',
  ];
  const read = async (path: string) => (await fetch(`${url}${path}`)).text();
  for (const isReplayed of [false, true]) {
    if (isReplayed)
      await system.runJob({ job: 'replay', arguments: {} }, { signal: new AbortController().signal, report: () => undefined });
    for (const asked of [...fields, last.path, '/rest/tweet/ada']) {
      const answer = asked.startsWith('/') ? await read(asked) : JSON.stringify(await ask(`{ ${asked} }`));
      expect.soft(answer, asked).toContain('ending');
      expect.soft(answer, asked).not.toMatch(secrets);
    }
    const counts = await ask(`{ unreadNotifications post(id: "${root.post.id}") { replyCount } user(handle: "ada") { postCount } }`);
    expect.soft(counts).toEqual({ unreadNotifications: 2, post: { replyCount: 2 }, user: { postCount: 2 } });
  }
  for (const { id, path } of closed) {
    expect(await ask(`{ post(id: "${id}") { id } node(id: "${id}") { id } postByUrl(url: "${path}") { id } }`)).toEqual({
      post: null,
      node: null,
      postByUrl: null,
    });
    expect(await read(path)).not.toMatch(secrets);
    const { repost } = await ask(`mutation { repost(input: { id: "${id}", commandId: "${id}" }) { userErrors { code } } }`);
    expect(repost.userErrors).toEqual([{ code: 'post-not-found' }]);
  }
});
