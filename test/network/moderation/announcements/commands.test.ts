import { test } from 'vitest';
import type { AnnouncementId } from '../../../../src/network/moderation/announcements/events.ts';
import { annRegistered, given } from '../../../support/given.ts';

const announcementId = '5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10' as AnnouncementId;
const dismiss = { type: 'DismissAnnouncement', announcementId } as const;
const dismissed = { type: 'AnnouncementDismissed', announcementId } as const;

test('dismisses an announcement', () => given(annRegistered).when(dismiss).isAcceptedWith(dismissed));
test('ignores a second dismissal', () => given(annRegistered, dismissed).when(dismiss).isAcceptedWithNothingToRecord());
