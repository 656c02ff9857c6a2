import { afterAll, beforeAll, expect, test } from 'vitest';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import { comparePositions, formatPosition, parsePosition } from '../../../../src/events/position.ts';
import { postEdge } from '../../../../src/network/model/rows/edges.ts';
import { limits } from '../../../../src/config/limits.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { subscribeLive, type LiveEntries } from '../../../support/live-entries.ts';
import { startTestPostgres } from '../../../support/postgres.ts';
import { eventually } from '../../../support/wait-for.ts';
import {
  startSubscriptionSystem,
  type SubscriptionGateway,
  type SubscriptionSystem,
} from '../../../integration/live/subscription-system.ts';
import { sized } from '../../../support/soak.ts';

let system: SubscriptionSystem;
let gateway: SubscriptionGateway;
beforeAll(async () => {
  system = await startSubscriptionSystem(await startTestPostgres());
  gateway = await system.startGateway();
});
afterAll(() => system?.stop());

interface Change {
  readonly __typename: 'PostAdded' | 'PostRemoved' | 'TimelineReset';
  readonly position: string;
  readonly id?: string;
  readonly cursor?: string;
  readonly edge?: {
    readonly cursor: string;
    readonly node: { readonly text: string };
    readonly repostedBy: { readonly handle: string } | null;
  };
}
const query = `subscription ($since: Position) {
  homeTimelineChanges(since: $since) {
    __typename
    ... on PostAdded { edge { cursor node { text } repostedBy { handle } } position }
    ... on PostRemoved { id cursor position }
    ... on TimelineReset { position }
  }
}`;

async function subscribe(handle: string | undefined, since?: string): Promise<LiveEntries<Change>> {
  const before = system.counts.catchUps;
  const live = subscribeLive<Change>(
    gateway.url,
    'homeTimelineChanges',
    { query, variables: { since } },
    handle && `token-${system.idOf(handle)}`,
  );
  const hasFailed = () => live.failure !== undefined;
  await eventually(
    () => hasFailed() || (system.counts.catchUps > before && system.counts.catchUpsAtOnce === 0),
    'the catch-up has finished',
  );
  return live;
}

/** Queries the whole home timeline. Returns its cursors, newest first, and the position that it was read at. */
async function queryHome(handle: string): Promise<{ cursors: string[]; position: string }> {
  const { rows, position } = await system.readModel.homeTimeline(system.idOf(handle), { take: 'first', count: 2_000 });
  return { cursors: rows.map((row) => postEdge('home', row).cursor), position: formatPosition(position!) };
}

const summarize = (changes: readonly Change[]) =>
  changes.map(({ __typename, edge }) => [__typename, edge?.node.text, edge?.repostedBy?.handle].filter(Boolean).join(' '));

test('delivers added and removed entries with their cursors, and a reset when a relationship changes', { tags: 'journey' }, async () => {
  for (const user of ['ann', 'ben', 'eve', 'joe']) await system.register(user);
  const from = formatPosition(await system.follow('ann', 'ben'));
  const live = await subscribe('ann');
  const first = await system.post('ben', 'first');
  const byStranger = await system.post('eve', 'by a stranger');
  const repost = { postId: byStranger.postId, authorId: system.idOf('eve') };
  await system.append('ben', { type: 'PostReposted', ...repost });
  await eventually(() => live.entries.length === 2, 'both entries are delivered');
  const added = live.entries.map(({ edge }) => edge!.cursor);
  expect(added).toEqual((await queryHome('ann')).cursors.toReversed());
  await system.append('ben', { type: 'RepostUndone', ...repost });
  await system.append('ben', { type: 'PostReposted', ...repost });
  await system.append('ann', { type: 'PostReposted', ...repost });
  await eventually(() => live.entries.length === 5, 'it is reposted again');
  // Deleting this post removes both of its reposts.
  await system.remove('eve', byStranger.postId);
  await system.remove('ben', first.postId);
  await system.follow('joe', 'ann');
  await system.follow('ann', 'joe');
  await eventually(() => live.entries.length === 9, 'all removals are delivered');
  expect(summarize(live.entries)).toEqual([
    'PostAdded first',
    'PostAdded by a stranger ben',
    'PostRemoved',
    'PostAdded by a stranger ben',
    'PostAdded by a stranger ann',
    ...['PostRemoved', 'PostRemoved', 'PostRemoved'],
    'TimelineReset',
  ]);
  const removed = live.entries.filter(({ __typename }) => __typename === 'PostRemoved');
  const cursors = live.entries.flatMap(({ edge }) => edge?.cursor ?? []);
  expect(removed.map(({ cursor }) => cursor)).toEqual([cursors[1], cursors[2], cursors[3], cursors[0]]);
  expect(removed.map(({ id }) => id)).toEqual([byStranger.postId, byStranger.postId, byStranger.postId, first.postId]);

  // Resuming from between those two removals gives only a reset, because Ann has followed someone since.
  const again = await subscribe('ann', removed[1]!.position);
  await eventually(() => again.entries.length > 0, 'it resumes');
  expect(summarize(again.entries)).toEqual(['TimelineReset']);
  const ben = await subscribe('ben', from);
  await eventually(() => ben.entries.length >= 3, 'ben resumes');
  expect(summarize(ben.entries)).toEqual(['PostRemoved', 'PostRemoved', 'PostRemoved']);
  const halfway = await subscribe('ben', ben.entries[1]!.position);
  await eventually(() => halfway.entries.length >= 1, 'ben resumes after the second removal');
  expect(halfway.entries.map(({ cursor }) => cursor)).toEqual([removed[3]!.cursor]);
});

test('muting and unmuting reset the user’s timeline, and blocking and unblocking reset both users’ timelines', async () => {
  for (const user of ['kim', 'lou']) await system.register(user);
  const [kim, lou] = [await subscribe('kim'), await subscribe('lou')];
  const other = { kim: system.idOf('lou') };
  await system.append('kim', { type: 'UserMuted', mutedId: other.kim });
  await system.append('kim', { type: 'UserUnmuted', mutedId: other.kim });
  await system.block('kim', 'lou');
  const last = await system.append('kim', { type: 'UserUnblocked', blockedId: other.kim });
  await eventually(() => kim.entries.length >= 4 && lou.entries.length >= 2, 'all resets are delivered');
  expect([summarize(kim.entries), summarize(lou.entries)]).toEqual([Array(4).fill('TimelineReset'), Array(2).fill('TimelineReset')]);
  // A resumed subscription gets a single reset.
  const resumed = await subscribe('lou', formatPosition({ ...last, commit: last.commit - 2 }));
  await system.post('lou', 'after it');
  await eventually(() => resumed.entries.length >= 2, 'it resumes');
  expect(summarize(resumed.entries)).toEqual(['TimelineReset', 'PostAdded after it']);
});

test('suspending or restoring an account resets every timeline', async () => {
  for (const user of ['mia', 'ned']) await system.register(user);
  const live = await subscribe('mia');
  const from = await system.append('ned', { type: 'AccountSuspended' });
  await system.append('ned', { type: 'AccountRestored' });
  await system.post('mia', 'after it');
  await eventually(() => live.entries.length >= 3, 'all changes are delivered');
  expect(summarize(live.entries)).toEqual(['TimelineReset', 'TimelineReset', 'PostAdded after it']);
  const resumed = await subscribe('mia', formatPosition(from));
  await eventually(() => resumed.entries.length >= 1, 'it resumes');
  expect(summarize(resumed.entries)).toEqual(['TimelineReset']);
});

test('rejects an anonymous viewer, and a position that is too old', async () => {
  expect((await subscribe(undefined)).failure).toMatchObject([{ extensions: { code: 'UNAUTHENTICATED' } }]);
  const from = await system.register('max');
  for (let posted = 0; posted <= limits.resumeEntriesMax / 2; posted += 1) {
    await system.post('max', 'kept');
    await system.remove('max', (await system.post('max', 'gone')).postId);
  }
  await system.waitForReadModel();
  const live = await subscribe('max', formatPosition(from));
  await eventually(() => live.failure, 'the subscription fails');
  expect(live).toMatchObject({ entries: [], failure: [{ extensions: { code: 'CURSOR_TOO_OLD' } }] });
});

/** Models a client's copy of the timeline. It applies changes in order, and queries again after a reset. */
class TimelineClient {
  readonly cursors = new Set<string>();
  position = '';
  resets = 0;
  removals = 0;
  readonly #handle: string;

  constructor(handle: string) {
    this.#handle = handle;
  }

  async query(): Promise<void> {
    const { cursors, position } = await queryHome(this.#handle);
    this.cursors.clear();
    for (const cursor of cursors) this.cursors.add(cursor);
    this.position = position;
  }

  async apply({ __typename, edge, cursor, position }: Change): Promise<void> {
    if (__typename === 'PostAdded') this.cursors.add(edge!.cursor);
    if (__typename === 'PostRemoved') {
      this.cursors.delete(cursor!);
      this.removals += 1;
    }
    if (__typename === 'TimelineReset') {
      await this.query();
      this.resets += 1;
    }
    this.position = position;
  }
}

test.each(sized([1], { soak: [1, 2, 3] }))(
  'a client that applies the changes matches the query, after random activity and reconnects (seed %i)',
  async (seed) => {
    const random = seededRandom(seed);
    const pick = (count: number) => Math.floor(random.float() * count);
    const handles = Array.from({ length: 6 }, (_, index) => `p_${seed}_${index}`);
    for (const handle of handles) await system.register(handle);
    for (const handle of handles.slice(1, 4)) await system.follow(handles[0]!, handle);
    await system.waitForReadModel();
    const client = new TimelineClient(handles[0]!);
    await client.query();
    const posts: { postId: PostId; author: string }[] = [];

    const suspended = new Set<string>();
    const blocks = new Set<string>();
    const act = async () => {
      const [user, other] = [handles[pick(6)]!, handles[pick(6)]!];
      const at = pick(posts.length);
      const post = posts[at];
      const roll = pick(100);
      // Suspended users cannot act. The viewer is never suspended.
      if (other !== handles[0] && pick(100) === 0) {
        const isRestored = suspended.delete(other);
        if (!isRestored) suspended.add(other);
        await system.append(other, { type: isRestored ? 'AccountRestored' : 'AccountSuspended' });
      }
      if (suspended.has(user) || (post !== undefined && suspended.has(post.author))) return;
      if (roll < 35 || post === undefined) {
        const text = pick(4) === 0 ? `to @${other}` : `post ${posts.length}`;
        posts.push({ postId: (await system.post(user, text, post && pick(3) === 0 ? post : undefined)).postId, author: user });
      } else if (roll < 60) {
        await system.append(user, { type: 'PostReposted', postId: post.postId, authorId: system.idOf(post.author) });
      } else if (roll < 78) {
        await system.append(user, { type: 'RepostUndone', postId: post.postId, authorId: system.idOf(post.author) });
      } else if (roll < 97) {
        posts.splice(at, 1);
        await system.remove(post.author, post.postId);
      } else if (user !== other) {
        const otherId = system.idOf(other);
        const relations = [
          { type: 'UserFollowed', followeeId: otherId },
          { type: 'UserFollowed', followeeId: otherId },
          { type: 'UserUnfollowed', followeeId: otherId },
          { type: 'UserMuted', mutedId: otherId },
          { type: 'UserUnmuted', mutedId: otherId },
          // An actor never records an unblock without a preceding block.
          { type: blocks.has(`${user} ${other}`) ? 'UserUnblocked' : 'UserBlocked', blockedId: otherId },
        ] as const;
        const relation = relations[pick(relations.length)]!;
        if (relation.type === 'UserBlocked') blocks.add(`${user} ${other}`);
        if (relation.type === 'UserUnblocked') blocks.delete(`${user} ${other}`);
        await system.append(user, relation);
      }
    };

    for (let round = 0; round < 12; round += 1) {
      // Some activity happens while the client is disconnected, some during the catch-up, and some live.
      for (let step = 0; step < 10; step += 1) await act();
      const subscribing = subscribe(handles[0], client.position);
      for (let step = 0; step < 20; step += 1) await act();
      const live = await subscribing;
      for (let step = 0; step < 20; step += 1) await act();
      const last = await system.post(handles[0]!, 'the last of this round');
      // A reset may be delivered instead of the last post.
      const hasLast = () => live.entries.some(({ position }) => comparePositions(parsePosition(position)!, last.position) >= 0);
      await eventually(hasLast, 'the last post is delivered');
      expect(live.failure).toBeUndefined();
      // Disconnect at a random point, except in the last round.
      const cut = round === 11 ? live.entries.length : pick(live.entries.length + 1);
      await live.stop();
      for (const change of live.entries.slice(0, cut)) await client.apply(change);
    }
    await system.waitForReadModel();
    const { cursors } = await queryHome(handles[0]!);
    expect([...client.cursors].toSorted()).toEqual(cursors.toSorted());
    expect(cursors.length).toBeGreaterThan(5);
    expect([client.resets > 0, client.removals > 3]).toEqual([true, true]);
  },
);
