import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import type { PostId } from '../../../../src/network/model/post-id.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import type { Position } from '../../../../src/events/position.ts';
import { subscribeLive } from '../../../support/live-entries.ts';
import { startTestPostgres } from '../../../support/postgres.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startPushingSystem } from '../../../integration/live/pushing-system.ts';
import type { PushingGateway, PushingSystem } from '../../../integration/live/pushing-system.ts';

let system: PushingSystem;
let gateway: PushingGateway;
beforeAll(async () => {
  system = await startPushingSystem(await startTestPostgres());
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
  const isOver = () => live.failure !== undefined || live.closed !== undefined;
  await eventually(() => isOver() || (system.counts.catchUps > before && system.counts.catchUpsAtOnce === 0), 'the hand-over is done');
  return live;
}

const told = (entries: readonly Edge[]) => entries.map(({ node }) => `${node.kind} ${node.actor.handle} ${node.post?.text ?? ''}`.trim());

const react = (user: string, type: 'PostLiked' | 'PostUnliked' | 'PostReposted' | 'RepostUndone', postId: PostId, author: string) =>
  system.append(user, { type, postId, authorId: system.idOf(author) });

/** The same list, as the query gives it, oldest first. */
async function listed(handle: string): Promise<string[]> {
  await system.caught();
  const { rows } = await system.readModel.notifications(system.idOf(handle), { take: 'first', count: 100 });
  return rows.map(({ kind, actor }) => `${kind} ${actor.handle}`).toReversed();
}

test('what others do is pushed as the list has it: each event once, nothing of one’s own, nobody who is hidden', async () => {
  const live = await subscribe(ann);
  const { postId, position: written } = await system.post(ann, `hello @${ann}`);
  await system.follow(ben, ann);
  await react(ann, 'PostLiked', postId, ann);
  await react(ben, 'PostLiked', postId, ann);
  // An answer that also mentions its receiver is an answer.
  await system.post(ben, `yes @${ann}`, { postId, author: ann });
  await system.append(ann, { type: 'UserMuted', mutedId: system.idOf(eve) });
  await react(eve, 'PostLiked', postId, ann);
  await system.append(ann, { type: 'UserUnmuted', mutedId: system.idOf(eve) });
  await system.block(eve, ann);
  await system.post(eve, `hidden @${ann}`);
  await react(ben, 'PostReposted', postId, ann);
  await system.post(ben, `and @${ann.toUpperCase()}`);
  await eventually(() => live.entries.length >= 5, 'all are pushed');
  const expected = [
    `FOLLOW ${ben}`,
    `LIKE ${ben} hello @${ann}`,
    `REPLY ${ben} yes @${ann}`,
    `REPOST ${ben} hello @${ann}`,
    `MENTION ${ben} and @${ann.toUpperCase()}`,
  ];
  expect(told(live.entries)).toEqual(expected);
  expect(live.failure).toBeUndefined();
  expect(await listed(ann)).toEqual(expected.map((each) => each.split(' ').slice(0, 2).join(' ')));

  // The cursors are those of the list, and resume like a position.
  const { rows } = await system.readModel.notifications(system.idOf(ann), { take: 'first', count: 100 });
  expect(rows).toHaveLength(5);
  const after = await subscribe(ann, { after: live.entries[1]!.cursor });
  const since = await subscribe(ann, { since: formatPosition(written) });
  await eventually(() => after.entries.length >= 3 && since.entries.length >= 5, 'they resume');
  await react(ben, 'PostLiked', (await system.post(ann, 'later')).postId, ann);
  await eventually(() => [live, after, since].every(({ entries }) => entries.at(-1)?.node.post?.text === 'later'), 'they go on');
  const all = [...expected, `LIKE ${ben} later`];
  expect([live, after, since].map(({ entries }) => told(entries))).toEqual([all, all.slice(2), all]);
});

test('liking, unliking and liking again tells once, and what was undone in a break is not told', async () => {
  const { postId, position } = await system.post(ann, 'a post');
  const live = await subscribe(ann);
  for (const type of ['PostLiked', 'PostUnliked', 'PostLiked'] as const) {
    await react(ben, type, postId, ann);
    // A like that is taken back before the feed has read it is rightly not pushed.
    await eventually(() => live.entries.length > 0, 'the first like is pushed');
    await system.caught();
  }
  await react(eve, 'PostLiked', postId, ann);
  await react(eve, 'PostUnliked', postId, ann);
  const gone = await system.post(eve, `@${ann}`);
  await system.remove(eve, gone.postId);
  await system.follow(eve, ann);
  await eventually(() => told(live.entries).at(-1) === `FOLLOW ${eve}`, 'the last one is pushed');
  expect(told(live.entries).filter((each) => each.startsWith(`LIKE ${ben}`))).toHaveLength(1);
  await system.caught();
  const resumed = await subscribe(ann, { since: formatPosition(position) });
  await eventually(() => resumed.entries.length >= 2, 'what is left');
  expect(told(resumed.entries)).toEqual([`LIKE ${ben} a post`, `FOLLOW ${eve}`]);
});

test('a position and a cursor together, nobody signed in, and a cursor of another list are refused', async () => {
  const since = formatPosition(await system.follow(ben, ann));
  await system.caught();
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

test('a session that ends in the middle ends the pushes', async () => {
  const live = await subscribe(ann);
  await system.follow(ben, ann);
  await eventually(() => live.entries.length === 1, 'the follow');
  await gateway.sessions.sessions.end(`token-${system.idOf(ann)}`);
  await eventually(() => live.closed, 'the socket is closed');
  await system.follow(eve, ann);
  await system.caught();
  expect(live).toMatchObject({ closed: { code: 4403 }, entries: { length: 1 } });
});

test('resumes with no gap and no repeat while likes go on and connections are cut', async () => {
  const { postId, position } = await system.post(ann, 'famous');
  const fans = Array.from({ length: 150 }, (_, index) => `fan_${number}_${index}`);
  for (const fan of fans) await system.register(fan);
  let from: Position | undefined = position;
  let after: string | undefined;
  const got: string[] = [];
  const liking = (async () => {
    for (const fan of fans) {
      await react(fan, 'PostLiked', postId, ann);
      await system.caught();
    }
  })();
  while (got.length < fans.length) {
    const live = await subscribe(ann, from ? { since: formatPosition(from) } : { after });
    const target = Math.min(fans.length - got.length, 40);
    await eventually(() => live.entries.length >= target, 'some of them');
    await live.stop();
    got.push(...live.entries.map(({ node }) => node.actor.handle));
    after = live.entries.at(-1)!.cursor;
    from = undefined;
  }
  await liking;
  expect(got).toEqual(fans);
});
