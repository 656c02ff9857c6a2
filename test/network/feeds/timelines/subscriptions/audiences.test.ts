import { expect, test } from 'vitest';
import type { UserId } from '../../../../../src/events/ids.ts';
import { LiveStream } from '../../../../../src/gateway/live/live-stream.ts';
import type { PostStream } from '../../../../../src/network/feeds/timelines/subscriptions/live-feed.ts';
import { Audiences } from '../../../../../src/network/feeds/timelines/subscriptions/audiences.ts';
import { userIdNumber } from './world.ts';

const [ann, ben, cat, nobody] = [1, 2, 3, 4].map((number) => userIdNumber(number));

const postOf = (ownerId: UserId) => ({ ownerId, repost: null, tags: [], channelAuthorId: undefined });

const viewOf = (owners: UserId[]) => ({
  viewerId: ann!,
  owners: new Set(owners),
  followees: new Set(owners),
  blocked: new Set<UserId>(),
  blockedBy: new Set<UserId>(),
  muted: new Set<UserId>(),
});

test('releases an author’s routing entry when no subscriber needs it', () => {
  const audiences = new Audiences();
  const stream: PostStream = new LiveStream({ onEnd: () => undefined });
  const home = { kind: 'home', viewerId: ann! } as const;
  audiences.join(home, stream, { logId: 'log' as never, commit: 0, index: 0 }, viewOf([ann!, ben!]));
  audiences.applyRelationship({ type: 'UserFollowed', followeeId: cat! }, ann!);
  expect([ann, ben, cat].map((author) => audiences.of(postOf(author!)).size)).toEqual([1, 1, 1]);
  audiences.applyRelationship({ type: 'UserUnfollowed', followeeId: ben! }, ann!);
  // The result is the same shared empty set as for an author who never had subscribers.
  expect(audiences.of(postOf(ben!))).toBe(audiences.of(postOf(nobody!)));
  audiences.leave(home, stream);
  for (const author of [ann, cat]) expect(audiences.of(postOf(author!))).toBe(audiences.of(postOf(nobody!)));
});

test('a block in either direction removes the follow and prevents a new one', () => {
  const audiences = new Audiences();
  const stream: PostStream = new LiveStream({ onEnd: () => undefined });
  audiences.join({ kind: 'home', viewerId: ann! }, stream, { logId: 'log' as never, commit: 0, index: 0 }, viewOf([ann!, ben!, cat!]));
  audiences.applyRelationship({ type: 'UserBlocked', blockedId: ben! }, ann!);
  audiences.applyRelationship({ type: 'UserBlocked', blockedId: ann! }, cat!);
  audiences.applyRelationship({ type: 'UserFollowed', followeeId: ben! }, ann!);
  audiences.applyRelationship({ type: 'UserFollowed', followeeId: cat! }, ann!);
  expect([ann, ben, cat].map((author) => audiences.of(postOf(author!)).size)).toEqual([1, 0, 0]);
  audiences.applyRelationship({ type: 'UserUnblocked', blockedId: ben! }, ann!);
  audiences.applyRelationship({ type: 'UserFollowed', followeeId: ben! }, ann!);
  expect([ann, ben, cat].map((author) => audiences.of(postOf(author!)).size)).toEqual([1, 1, 0]);
});
