import { expect, test } from 'vitest';
import { live } from '../../src/network/model/sql/live-schema.ts';
import { systemClock } from '../../src/platform/clock.ts';
import type { DomainEvent } from '../../src/events/event-types.ts';
import { userStreamOf } from '../../src/events/ids.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { networkProjection } from '../../src/network/tables.ts';
import { replay } from '../../src/projections/replay/replay.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { eventually } from '../support/wait-for.ts';
import { allProjections, usePostgres, type Projected } from '../integration/projections/setup.ts';
import { createWriter, handleOf, postIdOf, type Writer } from '../integration/projections/writer.ts';
import { compareWithModel } from '../support/model/verify-with-model.ts';
import { sized } from '../support/soak.ts';
import { seed } from '../support/seeds.ts';
import { searchProjection } from '../../src/network/feeds/search/projection.ts';

const postgres = usePostgres();

const isClean = async ({ database }: Projected) => !(await networkProjection.cleanUp!.isNeeded(database, live));

async function expectConsistent({ log }: Writer, projected: Projected) {
  await eventually(() => isClean(projected), 'the rows of deleted accounts are gone', 60_000);
  const { database } = projected;
  await eventually(async () => !(await searchProjection.cleanUp!.isNeeded(database, searchProjection.schema)), 'the search index is clean');
  expect(await compareWithModel(log, database, sized(50, { soak: Infinity }))).toEqual([]);
  const { projections } = await replay({ projections: allProjections, log, database, clock: systemClock, logger: silentLogger });
  expect(projections.flatMap(({ tables }) => tables.filter(({ equal }) => !equal))).toEqual([]);
  expect(projections.map(({ outcome }) => outcome)).toEqual(['equal', 'equal', 'equal']);
}

/**
 * Writes a random history of interactions. Some users are suspended and restored, and some are deleted while others still react to them.
 */
async function writeHistory(writer: Writer, steps: number) {
  const random = seededRandom(seed);
  const pick = (count: number) => Math.floor(random.float() * count);
  const userCount = 10;
  const statuses = Array.from({ length: userCount }, () => 'active');
  const following = new Set<string>();
  const blocking = new Set<string>();
  const posts: { id: number; author: number }[] = [];
  for (let user = 0; user < userCount; user += 1) await writer.register(user);
  const act = (user: number, event: DomainEvent) => writer.append(userStreamOf(writer.userId(user)), [event]);
  for (let step = 0; step < steps; step += 1) {
    const [user, other] = [pick(userCount), pick(userCount)];
    const post = posts[pick(posts.length)];
    if (statuses[user] === 'deleted') continue;
    if (statuses[user] === 'suspended') {
      if (pick(3) > 0) continue;
      await act(user, { type: 'AccountRestored' });
      statuses[user] = 'active';
      continue;
    }
    const target = post && { postId: postIdOf(post.id), authorId: writer.userId(post.author) };
    const roll = pick(60);
    if (roll === 0 || (roll === 1 && step > steps / 2)) {
      await act(user, { type: roll === 0 ? 'AccountSuspended' : 'AccountDeleted' });
      statuses[user] = roll === 0 ? 'suspended' : 'deleted';
    } else if (roll < 20 || target === undefined) {
      const inReplyTo = target && pick(2) === 0 ? { inReplyTo: target } : {};
      await act(user, { type: 'PostCreated', postId: postIdOf(step), text: `to @${handleOf(other)} #sky`, ...inReplyTo });
      posts.push({ id: step, author: user });
    } else if (roll < 28) await act(user, { type: pick(4) === 0 ? 'PostUnliked' : 'PostLiked', ...target });
    else if (roll < 36) await act(user, { type: pick(4) === 0 ? 'RepostUndone' : 'PostReposted', ...target });
    else if (roll < 40) await act(user, { type: 'PostBookmarked', postId: target.postId });
    else if (user === other) continue;
    else if (roll < 54) {
      const pair = `${user} ${other}`;
      await act(user, { type: following.has(pair) ? 'UserUnfollowed' : 'UserFollowed', followeeId: writer.userId(other) });
      if (!following.delete(pair)) following.add(pair);
    } else if (roll < 57) await act(user, { type: 'UserMuted', mutedId: writer.userId(other) });
    else {
      // An actor never records an unblock without a preceding block.
      const pair = `${user} ${other}`;
      await act(user, { type: blocking.has(pair) ? 'UserUnblocked' : 'UserBlocked', blockedId: writer.userId(other) });
      if (!blocking.delete(pair)) blocking.add(pair);
      following.delete(pair);
    }
  }
  return writer.register(userCount);
}

test(`deleting an account removes all its rows and counts, both live and in a replay (STARLING_SEED=${seed})`, async () => {
  const writer = createWriter();
  const projected = await postgres.project(writer.log);
  await projected.reach(await writeHistory(writer, 1_500));
  await expectConsistent(writer, projected);
});

test('the reactions to a popular post are deleted in small batches', async () => {
  const writer = createWriter();
  const [count, famous] = [250, 0];
  await writer.register(famous);
  await writer.post(famous, 1);
  const post = { postId: postIdOf(1), authorId: writer.userId(famous) };
  for (let user = 1; user <= count; user += 1) {
    await writer.register(user);
    await writer.append(userStreamOf(writer.userId(user)), [
      { type: 'PostLiked', ...post },
      { type: 'PostReposted', ...post },
      { type: 'PostBookmarked', postId: post.postId },
    ]);
  }
  const { database, reach } = await postgres.project(writer.log);
  await reach(await writer.register(count + 1));
  // Bypass the projection runner, so that the test can run each cleanup step itself.
  await database.query({
    text: `insert into ${live}.absences (user_id, place, state) values ($1, 1000000, 'leaving')`,
    values: [writer.userId(famous)],
  });
  const rows = async () => {
    const counts = ['posts', 'likes', 'reposts', 'bookmarks', 'notifications'].map((table) => `(select count(*) from ${live}.${table})`);
    const [row] = await database.query<{ rows: string }>({ text: `select ${counts.join(' + ')} as rows` });
    return Number(row!.rows);
  };
  let before = await rows();
  expect(before).toBe(1 + 5 * count);
  while (await database.transaction({}, (session) => networkProjection.cleanUp!.step(session, live))) {
    const now = await rows();
    expect(before - now).toBeLessThanOrEqual(200);
    before = now;
  }
  expect(before).toBe(0);
});

test('a large deleted account is hidden immediately, and its cleanup does not block other writes', async () => {
  const writer = createWriter();
  const [count, famous] = [3_000, 0];
  for (let user = 0; user <= count; user += 1) await writer.register(user);
  for (let user = 1; user <= count; user += 1) {
    await writer.follow(user, famous);
    await writer.post(famous, user);
  }
  const projected = await postgres.project(writer.log);
  await projected.reach(await writer.post(1, count + 1));
  const { readModel, reach } = projected;
  await reach(await writer.append(userStreamOf(writer.userId(famous)), [{ type: 'AccountDeleted' }]));
  const range = { take: 'first', count: 20 } as const;
  expect((await readModel.homeTimeline(writer.userId(1), range)).rows.map(({ id }) => id)).toEqual([postIdOf(count + 1)]);
  expect(await readModel.usersById([writer.userId(famous)])).toEqual([null]);
  expect(await readModel.credentials(writer.userId(famous))).toBeNull();
  expect(await isClean(projected)).toBe(false);
  // Other users' posts are projected while the cleanup runs.
  for (let post = 2; post < 6; post += 1) await reach(await writer.post(1, count + post), 2_000);
  expect(await isClean(projected)).toBe(false);
  await expectConsistent(writer, projected);
});
