import { test } from 'vitest';
import { annRegistered, bob, given } from '../../../support/given.ts';

const accepted = { type: 'NotificationSenderAccepted', senderId: bob } as const;

test('accepts a sender again, because a mute may have withdrawn the acceptance', () =>
  given(annRegistered, accepted, { type: 'UserMuted', mutedId: bob })
    .when({ type: 'AcceptNotificationSender', senderId: bob })
    .isAcceptedWith(accepted));
