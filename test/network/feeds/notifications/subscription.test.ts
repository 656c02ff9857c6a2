import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import { formatPosition, type Position } from '../../../../src/events/position.ts';
import { subscribeLive } from '../../../support/live-entries.ts';
import { startTestPostgres } from '../../../support/postgres.ts';
import { eventually } from '../../../support/wait-for.ts';
import {
  startSubscriptionSystem,
  type SubscriptionGateway,
  type SubscriptionSystem,
} from '../../../integration/live/subscription-system.ts';

let system: SubscriptionSystem;
let gateway: SubscriptionGateway;
beforeAll(async () => {
  system = await startSubscriptionSystem(await startTestPostgres());
  gateway = await system.startGateway();
});
afterAll(() => system?.stop());

// Every test has users of its own.
let number = 0;
let [ann, ben, eve] = ['', '', ''];
beforeEach(async () => {
  number += 1;
  [ann, ben, eve] = [`ann_${number}`, `ben_${number}`, `eve_${number}`];
  for (const user of [ann, ben, eve]) await system.register(user);
});

interface Edge {
  readonly cursor: string;
  readonly node: { readonly kind: string; readonly actor: { readonly handle: string }; readonly post: { readonly text: string } | null };
}
const query = `subscription ($after: String, $since: Position) {
  notifications(after: $after, since: $since) { cursor node { kind actor { handle } post { text } } }
}`;

async function subscribe(handle: string | undefined, variables: Record<string, unknown> = {}) {
  const before = system.counts.catchUps;
  const live = subscribeLive<Edge>(gateway.url, 'notifications', { query, variables }, handle && `token-${system.idOf(handle)}`);
  const hasEnded = () => live.failure !== undefined || live.closed !== undefined;
  await eventually(
    () => hasEnded() || (system.counts.catchUps > before && system.counts.catchUpsAtOnce === 0),
    'the catch-up has finished',
  );
  return live;
}

const summarize = (entries: readonly Edge[]) =>
  entries.map(({ node }) => `${node.kind} ${node.actor.handle} ${node.post?.text ?? ''}`.trim());

const react = (user: string, type: 'PostLiked' | 'PostUnliked' | 'PostReposted' | 'RepostUndone', postId: PostId, author: string) =>
  system.append(user, { type, postId, authorId: system.idOf(author) });

/** The notifications that the query returns, oldest first. */
async function listed(handle: string): Promise<string[]> {
  await system.waitForReadModel();
  const { rows } = await system.readModel.notifications(system.idOf(handle), { take: 'first', count: 100 });
  return rows.map(({ kind, actor }) => `${kind} ${actor.handle}`).toReversed();
}

test(
  'delivers the same notifications as the query: each once, and none from the user or from hidden users',
  { tags: 'journey' },
  async () => {
    const live = await subscribe(ann);
    const { postId, position: written } = await system.post(ann, `hello @${ann}`);
    await system.follow(ben, ann);
    await react(ann, 'PostLiked', postId, ann);
    await react(ben, 'PostLiked', postId, ann);
    // A reply that also mentions the parent's author counts only as a reply.
    await system.post(ben, `yes @${ann}`, { postId, author: ann });
    await system.append(ann, { type: 'UserMuted', mutedId: system.idOf(eve) });
    await react(eve, 'PostLiked', postId, ann);
    await system.append(ann, { type: 'UserUnmuted', mutedId: system.idOf(eve) });
    await system.block(eve, ann);
    await system.post(eve, `hidden @${ann}`);
    await react(ben, 'PostReposted', postId, ann);
    await system.post(ben, `and @${ann.toUpperCase()}`);
    await eventually(() => live.entries.length >= 5, 'all notifications are delivered');
    const expected = [
      `FOLLOW ${ben}`,
      `LIKE ${ben} hello @${ann}`,
      `REPLY ${ben} yes @${ann}`,
      `REPOST ${ben} hello @${ann}`,
      `MENTION ${ben} and @${ann.toUpperCase()}`,
    ];
    expect(summarize(live.entries)).toEqual(expected);
    expect(live.failure).toBeUndefined();
    expect(await listed(ann)).toEqual(expected.map((each) => each.split(' ').slice(0, 2).join(' ')));

    // A subscription can resume from either a cursor or a position.
    const { rows } = await system.readModel.notifications(system.idOf(ann), { take: 'first', count: 100 });
    expect(rows).toHaveLength(5);
    const after = await subscribe(ann, { after: live.entries[1]!.cursor });
    const since = await subscribe(ann, { since: formatPosition(written) });
    await eventually(() => after.entries.length >= 3 && since.entries.length >= 5, 'they resume');
    await react(ben, 'PostLiked', (await system.post(ann, 'later')).postId, ann);
    await eventually(
      () => [live, after, since].every(({ entries }) => entries.at(-1)?.node.post?.text === 'later'),
      'all three subscriptions receive the new like',
    );
    const all = [...expected, `LIKE ${ben} later`];
    expect([live, after, since].map(({ entries }) => summarize(entries))).toEqual([all, all.slice(2), all]);
  },
);

test('notifies once for a repeated like, and omits undone actions when resuming', async () => {
  const { postId, position } = await system.post(ann, 'a post');
  const live = await subscribe(ann);
  for (const type of ['PostLiked', 'PostUnliked', 'PostLiked'] as const) {
    await react(ben, type, postId, ann);
    // Wait for delivery first, because a like that is undone before the feed reads it is never delivered.
    await eventually(() => live.entries.length > 0, 'the first like is delivered');
    await system.waitForReadModel();
  }
  await react(eve, 'PostLiked', postId, ann);
  await react(eve, 'PostUnliked', postId, ann);
  const deleted = await system.post(eve, `@${ann}`);
  await system.remove(eve, deleted.postId);
  await system.follow(eve, ann);
  await eventually(() => summarize(live.entries).at(-1) === `FOLLOW ${eve}`, 'the follow is delivered');
  expect(summarize(live.entries).filter((each) => each.startsWith(`LIKE ${ben}`))).toHaveLength(1);
  await system.waitForReadModel();
  const resumed = await subscribe(ann, { since: formatPosition(position) });
  await eventually(() => resumed.entries.length >= 2, 'the remaining notifications');
  expect(summarize(resumed.entries)).toEqual([`LIKE ${ben} a post`, `FOLLOW ${eve}`]);
});

test('rejects a position combined with a cursor, an anonymous viewer, and a cursor of another list', async () => {
  const since = formatPosition(await system.follow(ben, ann));
  await system.waitForReadModel();
  const [edge] = await (async () => {
    const live = await subscribe(ann, { since: formatPosition({ ...(await system.log.tail())!.position, commit: 0, index: 0 }) });
    await eventually(() => live.entries.length === 1, 'the follow');
    return live.entries;
  })();
  const both = await subscribe(ann, { since, after: edge!.cursor });
  expect(both.failure).toMatchObject([{ extensions: { code: 'BAD_USER_INPUT' } }]);
  expect((await subscribe(undefined)).failure).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
  const { entries } = subscribeLive<Edge>(
    gateway.url,
    'homeTimeline',
    { query: 'subscription ($since: Position) { homeTimeline(since: $since) { cursor } }', variables: { since } },
    `token-${system.idOf(ann)}`,
  );
  await system.post(ann, 'for a cursor');
  await eventually(() => entries.length === 1, 'a cursor of the home timeline');
  expect((await subscribe(ann, { after: entries[0]!.cursor })).failure).toMatchObject([{ extensions: { code: 'CURSOR_INVALID' } }]);
});

test('closes the subscription when its session ends', async () => {
  const live = await subscribe(ann);
  await system.follow(ben, ann);
  await eventually(() => live.entries.length === 1, 'the follow');
  await gateway.sessions.sessions.end(`token-${system.idOf(ann)}`);
  await eventually(() => live.closed, 'the socket is closed');
  await system.follow(eve, ann);
  await system.waitForReadModel();
  expect(live).toMatchObject({ closed: { code: 4403 }, entries: { length: 1 } });
});

test('resumes without gaps or duplicates across reconnects while likes continue', async () => {
  const { postId, position } = await system.post(ann, 'famous');
  const fans = Array.from({ length: 150 }, (_, index) => `fan_${number}_${index}`);
  for (const fan of fans) await system.register(fan);
  let from: Position | undefined = position;
  let after: string | undefined;
  const received: string[] = [];
  const liking = (async () => {
    for (const fan of fans) {
      await react(fan, 'PostLiked', postId, ann);
      await system.waitForReadModel();
    }
  })();
  while (received.length < fans.length) {
    const live = await subscribe(ann, from ? { since: formatPosition(from) } : { after });
    const target = Math.min(fans.length - received.length, 40);
    await eventually(() => live.entries.length >= target, 'the next notifications');
    await live.stop();
    received.push(...live.entries.map(({ node }) => node.actor.handle));
    after = live.entries.at(-1)!.cursor;
    from = undefined;
  }
  await liking;
  expect(received).toEqual(fans);
});
