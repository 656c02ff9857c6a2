import { expect, test } from 'vitest';
import { PostWatchers } from '../../../../../src/network/content/edits/watchers.ts';
import { createMetrics } from '../../../../../src/platform/metrics.ts';
import type { PostId } from '../../../../../src/network/model/values/post-id.ts';
import type { PostRow } from '../../../../../src/network/model/rows/post-row.ts';
import { Entry } from '../../../../../src/network/feeds/timelines/entry.ts';
import { PostItem } from '../../../../../src/network/feeds/timelines/subscriptions/post-item.ts';
import { collectInvalidations } from '../../../../../src/network/feeds/timelines/subscriptions/invalidations.ts';
import { flushTasks, userIdNumber } from './world.ts';

const user = userIdNumber(1);
const ids = ['a', 'b', 'c'] as PostId[];
const rowOf = (id: PostId) => ({ id, author: { id: user }, position: { commit: 1, index: 0 } }) as PostRow;

test('a post queued for a slow subscriber is reloaded after an edit', () => {
  const entry = new Entry(rowOf(ids[0]!), null, []);
  const queued = new PostItem(entry, entry);
  const event = { type: 'PostEdited', postId: entry.postId, number: 1, text: 'new' } as const;
  queued.invalidate(collectInvalidations([{ event, user, position: { ...entry.position, commit: 2 }, items: [] }])!);
  expect([queued.loaded, queued.isRemoved]).toEqual([false, false]);
});

test('a queued change is dropped if its post becomes hidden before it is sent', async () => {
  const watchers = new PostWatchers({ readModel: { lastEdited: async () => ids, homesWith: async () => [] }, metrics: createMetrics() });
  const sent: PostId[] = [];
  const stream = await watchers.watch(user, ids, {
    postsById: async (lookups) => lookups.map(({ id }) => (id === 'b' && sent.length > 0 ? null : rowOf(id))),
  });
  stream.attach({ deliver: ({ postId }) => void sent.push(postId), whenWritable: () => undefined, ended: () => undefined });
  await flushTasks();
  expect(sent).toEqual(['a', 'c']);
});
