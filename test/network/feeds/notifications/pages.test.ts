import { afterAll, beforeAll, expect, it } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { readNotifications } from '../../../../src/network/feeds/notifications/queries.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import type { AnyData } from '../../../support/graphql-client.ts';
import { signUp } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;

beforeAll(async () => {
  system = await startWholeSystem({ timelineMemory: '0' });
});
afterAll(() => system.stop());

it('blocks and mutes apply to a viewer who hides more users than a query preloads', async () => {
  const [viewer, blocker, ...others] = await signUp(system.urls[0], 'viewer', 'blocker', 'blocked', 'muted', 'welcome');
  for (const author of [blocker, ...others]) await author.post('Hello @viewer #birds');
  await system.caughtUp();
  // These rows come first in every index.
  await system.services.database.query({
    text: `insert into ${live}.blocks (blocker, blocked, place)
      select id, lpad(number::text, 32, '0')::uuid, number from ${live}.users, generate_series(1, 150) number where handle = 'viewer'`,
  });
  await blocker.act('block', 'handle: "viewer"');
  await viewer.act('block', 'handle: "blocked"');
  await viewer.act('mute', 'handle: "muted"');
  await viewer.act('followTag', 'tag: "birds"');
  await system.caughtUp();

  const posts = '{ edges { node { ... on Post { author { handle } } } } }';
  const lists = await viewer.ask(`{
    notifications { edges { node { author: actor { handle } } } }
    homeTimeline ${posts} publicTimeline ${posts} hashtagTimeline(tag: "birds") ${posts} search(type: POSTS, text: "hello") ${posts}
  }`);
  for (const [name, list] of Object.entries(lists)) expect(list, name).toEqual({ edges: [{ node: { author: { handle: 'welcome' } } }] });
});

it('a renewed follow request is listed once, behind first requests and repeated ones', async () => {
  const handles = Array.from({ length: 7 }, (_, index) => `asker${index}`);
  const [owner, returning, ...askers] = await signUp(system.urls[0], 'owner', 'returning', ...handles);
  async function act(users: typeof askers, ...mutations: string[]): Promise<void> {
    for (const user of users) for (const mutation of mutations) expect(await user.act(mutation, 'handle: "owner"')).toBeUndefined();
    await system.caughtUp();
  }
  async function readAll(after?: string): Promise<string[]> {
    const document = 'query ($after: String) { notifications(first: 2, after: $after) { edges { cursor node { actor { handle } } } } }';
    const { edges } = (await owner.ask(document, { after })).notifications;
    return edges.length === 0 ? [] : [...edges.map(({ node }: AnyData) => node.actor.handle), ...(await readAll(edges.at(-1).cursor))];
  }
  await act([returning], 'follow', 'unfollow');
  await owner.act('lockAccount');
  await act([...askers, returning], 'follow');
  // A repeated request is newer than the renewed one, but its notification keeps its position.
  await act(askers, 'unfollow', 'follow');
  const late = await signUp(system.urls[0], ...handles.map((handle) => `late_${handle}`));
  await act(late, 'follow');

  expect(await readAll()).toEqual([...askers, returning, ...late].map(({ handle }) => handle).toReversed());
  expect(await owner.ask('{ unreadNotifications }')).toEqual({ unreadNotifications: 15 });
});

it('a notification disappears when its recipient leaves the audience of its post', async () => {
  const [author, quoter] = await signUp(system.urls[0], 'author', 'quoter');
  const read = async () => (await author.ask('{ notifications { edges { node { kind } } } }')).notifications.edges;
  await author.act('follow', 'handle: "quoter"');
  await quoter.post('Look', { quote: (await author.post('Hello')).id, visibility: 'FOLLOWERS' });
  await system.caughtUp();
  expect(await read()).toEqual([{ node: { kind: 'QUOTE' } }]);
  await author.act('unfollow', 'handle: "quoter"');
  await system.caughtUp();
  expect(await read()).toEqual([]);
});

it('a position that PostgreSQL rejects fails only its own page, although pages share a statement', async () => {
  const [reader, fan] = await signUp(system.urls[0], 'reader', 'fan');
  await fan.act('follow', 'handle: "reader"');
  await system.caughtUp();
  const { database, logId } = system.services;
  const id: UserId = (await reader.ask('{ viewer { id } }')).viewer.id;
  const range = { take: 'first', count: 5, isOneWay: true } as const;
  const pages = await Promise.allSettled([
    readNotifications(database, logId, id, { ...range, after: { logId, commit: 2 ** 53, index: 0 } }),
    readNotifications(database, logId, id, range),
  ]);
  expect(pages).toMatchObject([{ reason: { code: '22003' } }, { value: { rows: [{ kind: 'FOLLOW' }] } }]);
});
