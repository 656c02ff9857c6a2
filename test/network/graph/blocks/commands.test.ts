import { describe, test } from 'vitest';
import { ann, annRegistered, bob, given } from '../../../support/given.ts';

const blocked = { type: 'UserBlocked', blockedId: bob } as const;
const unblocked = { type: 'UserUnblocked', blockedId: bob } as const;
const muted = { type: 'UserMuted', mutedId: bob } as const;
const unmuted = { type: 'UserUnmuted', mutedId: bob } as const;
const mutedUntil = (until: number) => [muted, { type: 'MuteTimed', mutedId: bob, until }] as const;

describe('BlockUser', () => {
  const block = { type: 'BlockUser', otherId: bob } as const;

  test('records a block once', () => {
    given(annRegistered).when(block).isAcceptedWith(blocked);
    given(annRegistered, blocked).when(block).isAcceptedWithNothingToRecord();
  });

  test('ends a follow, which unblocking does not restore', () => {
    const followed = { type: 'UserFollowed', followeeId: bob } as const;
    given(annRegistered, followed, blocked, unblocked).when({ type: 'FollowUser', followeeId: bob }).isAcceptedWith(followed);
  });

  test("is rejected for the user's own account", () => {
    given(annRegistered)
      .when({ ...block, otherId: ann })
      .isRejectedWith('cannot-block-self');
  });
});

describe('UnblockUser', () => {
  const unblock = { type: 'UnblockUser', otherId: bob } as const;

  test('lifts a block', () => {
    given(annRegistered, blocked).when(unblock).isAcceptedWith(unblocked);
  });

  test('records nothing without a block', () => {
    given(annRegistered).when(unblock).isAcceptedWithNothingToRecord();
    given(annRegistered, blocked, unblocked).when(unblock).isAcceptedWithNothingToRecord();
  });

  test("is rejected for the user's own account", () => {
    given(annRegistered)
      .when({ ...unblock, otherId: ann })
      .isRejectedWith('cannot-block-self');
  });
});

describe('MuteUser', () => {
  const mute = { type: 'MuteUser', otherId: bob } as const;

  test('is always recorded, because the actor does not track permanent mutes', () => {
    given(annRegistered).when(mute).isAcceptedWith(muted);
    given(annRegistered, muted).when(mute).isAcceptedWith(muted);
  });

  test('records when a temporary mute expires', () => {
    given(annRegistered)
      .when({ ...mute, term: { seconds: 60, until: 60_000 } })
      .isAcceptedWith(...mutedUntil(60_000));
  });

  test("is rejected for the user's own account", () => {
    given(annRegistered)
      .when({ ...mute, otherId: ann })
      .isRejectedWith('cannot-mute-self');
  });
});

describe('UnmuteUser', () => {
  const unmute = { type: 'UnmuteUser', otherId: bob } as const;
  const expire = { ...unmute, due: 60_000 };

  test('is always recorded if the user asks for it', () => {
    given(annRegistered).when(unmute).isAcceptedWith(unmuted);
    given(annRegistered, ...mutedUntil(60_000))
      .when(unmute)
      .isAcceptedWith(unmuted);
  });

  test('lifts an expired mute once', () => {
    given(annRegistered, ...mutedUntil(60_000))
      .when(expire)
      .isAcceptedWith(unmuted);
    given(annRegistered, ...mutedUntil(60_000), unmuted)
      .when(expire)
      .isAcceptedWithNothingToRecord();
  });

  test('does not expire a mute that was extended or made permanent', () => {
    given(annRegistered, ...mutedUntil(60_000), ...mutedUntil(90_000))
      .when(expire)
      .isAcceptedWithNothingToRecord();
    given(annRegistered, ...mutedUntil(60_000), muted)
      .when(expire)
      .isAcceptedWithNothingToRecord();
  });

  test("is rejected for the user's own account", () => {
    given(annRegistered)
      .when({ ...unmute, otherId: ann })
      .isRejectedWith('cannot-mute-self');
  });
});
