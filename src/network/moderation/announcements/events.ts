import { defineEvent, defineIdEvent, isId, isText } from '../../../events/event-types.ts';
import { isUuid, type StreamName, type UserId } from '../../../events/ids.ts';
import type { Branded } from '../../../platform/branded.ts';

export type AnnouncementId = Branded<string, 'AnnouncementId'>;

export const parseAnnouncementId = (text: string): AnnouncementId | undefined => (isUuid(text) ? (text as AnnouncementId) : undefined);

/** Announcements belong to the site, so they outlast their author's role and account. */
export const announcementStream = 'announcements' as StreamName;

export type AnnouncementSaved = {
  readonly type: 'AnnouncementSaved';
  readonly announcementId: AnnouncementId;
  readonly by: UserId;
  /** 1 publishes the announcement, and each edit adds 1. */
  readonly revision: number;
  readonly text: string;
  /** Milliseconds since the epoch. */
  readonly endsAt: number | null;
};

export type AnnouncementRemoved = { readonly type: 'AnnouncementRemoved'; readonly announcementId: AnnouncementId; readonly by: UserId };

/** In the member's own stream. */
export type AnnouncementDismissed = { readonly type: 'AnnouncementDismissed'; readonly announcementId: AnnouncementId };

export const announcementKinds = ['ANNOUNCEMENT_PUBLISHED', 'ANNOUNCEMENT_EDITED', 'ANNOUNCEMENT_REMOVED'] as const;

const textKey = ({ announcementId }: { readonly announcementId: AnnouncementId }) => `announcement ${announcementId}`;

export const announcementEvents = {
  AnnouncementSaved: defineEvent<AnnouncementSaved, [AnnouncementId, UserId, number, string, number | null]>({
    version: 1,
    generation: 5,
    personal: ['text'],
    redaction: { ends: textKey, rules: [{ fields: ['text'], until: textKey }] },
    toFields: ({ announcementId, by, revision, text, endsAt }) => [announcementId, by, revision, text, endsAt],
    fits: ([id, by, revision, text, endsAt, ...rest]) =>
      isId(id) &&
      isId(by) &&
      Number.isSafeInteger(revision) &&
      isText(text) &&
      (endsAt === null || Number.isSafeInteger(endsAt)) &&
      rest.length === 0,
    fromFields: ([announcementId, by, revision, text, endsAt]) => ({
      type: 'AnnouncementSaved',
      announcementId,
      by,
      revision,
      text,
      endsAt,
    }),
  }),

  AnnouncementRemoved: defineEvent<AnnouncementRemoved, [AnnouncementId, UserId]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { ends: textKey },
    toFields: ({ announcementId, by }) => [announcementId, by],
    fits: (fields) => fields.length === 2 && fields.every(isId),
    fromFields: ([announcementId, by]) => ({ type: 'AnnouncementRemoved', announcementId, by }),
  }),

  AnnouncementDismissed: defineIdEvent<AnnouncementDismissed>('AnnouncementDismissed', 'announcementId', 5, { placeholder: true }),
};
