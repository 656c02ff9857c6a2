import { describe, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import type { UserEvent } from '../../../../src/events/event-types.ts';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import { annRegistered, given, post1 } from '../../../support/given.ts';

const posted: UserEvent = { type: 'PostCreated', postId: post1, text: 'hello' };
const deleted: UserEvent = { type: 'PostDeleted', postId: post1 };
const pinned: UserEvent = { type: 'PostPinned', postId: post1 };
const unpinned: UserEvent = { type: 'PostUnpinned', postId: post1 };

describe('PinPost', () => {
  const pin = { type: 'PinPost', postId: post1 } as const;
  const otherIds = Array.from({ length: limits.pinsMax }, (_, at) => `${post1.slice(0, -3)}${100 + at}` as PostId);
  const otherPins = otherIds.map((postId): UserEvent => ({ type: 'PostPinned', postId }));

  test('pins the user’s own post', () => given(annRegistered, posted).when(pin).isAcceptedWith(pinned));
  test('pins a post that was unpinned', () => given(annRegistered, posted, pinned, unpinned).when(pin).isAcceptedWith(pinned));
  test('ignores a pinned post, even at the limit', () =>
    given(annRegistered, posted, pinned, ...otherPins.slice(1))
      .when(pin)
      .isAcceptedWithNothingToRecord());
  test("rejects someone else's post", () => given(annRegistered).when(pin).isRejectedWith('cannot-pin-others'));
  test('rejects a deleted post', () => given(annRegistered, posted, deleted).when(pin).isRejectedWith('post-not-found'));
  test('rejects a pin beyond the limit', () =>
    given(annRegistered, posted, ...otherPins)
      .when(pin)
      .isRejectedWith('too-many-pins'));
  test('does not count deleted posts towards the limit', () =>
    given(annRegistered, posted, ...otherPins, { type: 'PostDeleted', postId: otherIds[0]! })
      .when(pin)
      .isAcceptedWith(pinned));
});

describe('UnpinPost', () => {
  const unpin = { type: 'UnpinPost', postId: post1 } as const;

  test('unpins a post', () => given(annRegistered, posted, pinned).when(unpin).isAcceptedWith(unpinned));
  test('ignores a post that is not pinned', () => given(annRegistered, posted).when(unpin).isAcceptedWithNothingToRecord());
});
