import { expect, test, vi } from 'vitest';
import { newLogId, userIdOf, type UserId } from '../../../../../src/events/ids.ts';
import { TimelineIndex } from '../../../../../src/network/feeds/timelines/memory/timeline-index.ts';
import type { AccountKey } from '../../../../../src/platform/handle.ts';
import { systemRandom } from '../../../../../src/platform/random.ts';

const position = { logId: newLogId(systemRandom), commit: 1, index: 0 };
const idOf = (handle: string) => userIdOf(handle as AccountKey, position.logId);
const [viewer, early, late, other] = [idOf('viewer'), idOf('early'), idOf('late'), idOf('other')];

test("a viewer's followees are examined again only after a follow or a newly fetched post", () => {
  const index = new TimelineIndex(position, undefined);
  const follow = (followeeId: UserId) => index.apply({ type: 'UserFollowed', followeeId }, viewer, position);
  const since = (time: number) => index.fetchedDates.followeesOf(viewer)?.since(time);
  index.addHistory(early, 10);
  index.addHistory(late, 20);
  follow(other);
  expect(since(0)).toBeUndefined();
  for (const followee of [early, late]) follow(followee);
  expect(since(0)).toEqual([late, early]);

  const followees = vi.spyOn(index.relations, 'followees');
  expect([since(20), since(21)]).toEqual([[late], []]);
  expect(followees).not.toHaveBeenCalled();

  index.addHistory(other, Infinity);
  expect(since(21)).toEqual([other]);
});
