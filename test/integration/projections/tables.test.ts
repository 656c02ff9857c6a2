import { expect, it } from 'vitest';
import { systemClock } from '../../../src/platform/clock.ts';
import type { RecordedCommit } from '../../../src/events/event-log.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { createProjection } from '../../../src/projections/tables/create-projection.ts';
import { table } from '../../../src/projections/tables/table.ts';
import { usePostgres } from './setup.ts';
import { createWriter, postIdOf } from './writer.ts';
import { live } from '../../../src/network/model/sql/live-schema.ts';

const postgres = usePostgres();

// Example tables that cover column updates, removal by a partial key, and counters in two tables.
const writers = table({
  name: 'writers',
  columns: { id: 'uuid not null', place: 'bigint not null', last_post: 'uuid', bookmark_count: 'count', fan_count: 'count' },
  key: ['id'],
  addedBy: { UserRegistered: (_, { user }) => ({ id: user, last_post: null }) },
  changedBy: { PostCreated: ({ postId }, { user }) => ({ id: user, last_post: postId }) },
});
const bookmarked = table({
  name: 'bookmarked',
  columns: { id: 'uuid not null', place: 'bigint not null', text: 'text', bookmark_count: 'count' },
  key: ['id'],
  addedBy: { PostCreated: ({ postId, text }) => ({ id: postId, text: text === 'none' ? null : text }) },
  removedBy: { PostDeleted: ({ postId }) => ({ id: postId }) },
  appendedByReplay: true,
});
const bookmarks = table({
  name: 'bookmarks',
  columns: { post_id: 'uuid not null', user_id: 'uuid not null', place: 'bigint not null' },
  key: ['post_id', 'user_id'],
  indexes: { bookmarks_by_user: '(user_id)' },
  // One event can add several rows.
  addedBy: {
    PostCreated: ({ postId, inReplyTo }, { user }) =>
      [postId, ...(inReplyTo ? [inReplyTo.postId] : [])].map((id) => ({ post_id: id, user_id: user })),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }), UserUnfollowed: (_, { user }) => ({ user_id: user }) },
  countedIn: { 'bookmarked.bookmark_count': 'post_id', 'writers.bookmark_count': 'user_id' },
});
const fans = table({
  name: 'fans',
  columns: { fan: 'uuid not null', of: 'uuid not null', place: 'bigint not null' },
  key: ['fan', 'of'],
  indexes: { fans_by_of: '(of)' },
  addedBy: { UserFollowed: ({ followeeId }, { user }) => ({ fan: user, of: followeeId }) },
  countedIn: { 'writers.fan_count': 'of' },
});

it('declarative tables produce the same rows for any batching, for repeated events and in a replay', async () => {
  const projection = createProjection({ name: 'network', schema: live, version: 1, tables: [writers, bookmarked, bookmarks, fans] });
  const writer = createWriter();
  await writer.follow(1, 2);
  for (let user = 1; user <= 3; user += 1) await writer.register(user);
  for (let post = 1; post <= 12; post += 1) await writer.post((post % 3) + 1, post, post === 5 ? 'none' : undefined);
  const reply = (post: number, parent: number) => ({
    type: 'PostCreated' as const,
    postId: postIdOf(post),
    text: 'reply',
    inReplyTo: { postId: postIdOf(parent), authorId: writer.userId(1) },
  });
  await writer.append(`user-${writer.userId(3)}` as never, [reply(20, 4), reply(21, 5), reply(22, 5)]);
  await writer.remove(2, 4);
  await writer.unfollow(2, 1);
  await writer.post(2, 30);
  const last = await writer.follow(2, 1);

  const { database, reach } = await postgres.project(writer.log, [projection]);
  await reach(last);
  const rows = () =>
    Promise.all(
      projection.tables.map(({ name }) =>
        database.query<Record<string, string | null>>({ text: `select * from ${live}.${name} order by place, 1` }),
      ),
    );
  const once = await rows();
  const [writerRows, posts, bookmarkRows] = once;
  expect(writerRows).toMatchObject([
    { last_post: postIdOf(12), bookmark_count: '4', fan_count: '1' },
    { last_post: postIdOf(30), bookmark_count: '1', fan_count: '1' },
    { last_post: postIdOf(22), bookmark_count: '7', fan_count: '0' },
  ]);
  expect(posts!.find(({ id }) => id === postIdOf(5))).toMatchObject({ text: null, bookmark_count: '1' });
  expect(bookmarkRows!.some(({ post_id: id }) => id === postIdOf(4))).toBe(false);

  const commits: RecordedCommit[] = [];
  for await (const batch of writer.log.subscribe('start', AbortSignal.timeout(10_000))) {
    commits.push(...batch);
    if (commits.at(-1)!.commit === last.commit) break;
  }
  const apply = (some: RecordedCommit[]) => database.transaction({}, (session) => projection.write(session, live, some));
  await apply(commits);
  expect(await rows()).toEqual(once);
  for (const commit of commits) await apply([commit]);
  expect(await rows()).toEqual(once);

  const common = { log: writer.log, database, clock: systemClock, logger: silentLogger, eventsPerBatch: 5 };
  const { startLoad: _, ...plain } = projection;
  const indexedFirst = { ...plain, tables: plain.tables.map((each) => ({ ...each, indexedAfterLoad: false })) };
  for (const variant of [projection, indexedFirst]) {
    const report = await replay({ ...common, projections: [variant] });
    expect(report.projections).toMatchObject([{ outcome: 'equal', swapped: true }]);
  }
});
