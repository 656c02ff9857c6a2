import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { isUuid, type StreamName } from '../../../events/ids.ts';
import type { Branded } from '../../../platform/branded.ts';
import { keepChanges } from './undo.ts';

export type AnnouncementId = Branded<string, 'AnnouncementId'>;

export const parseAnnouncementId = (text: string): AnnouncementId | undefined => (isUuid(text) ? (text as AnnouncementId) : undefined);

/** Announcements belong to the site, so they outlast their author's role and account. */
export const announcementStream = 'announcements' as StreamName;

export const announcementKinds = ['ANNOUNCEMENT_PUBLISHED', 'ANNOUNCEMENT_EDITED', 'ANNOUNCEMENT_REMOVED'] as const;

const textKey = ({ announcementId }: { readonly announcementId: AnnouncementId }) => `announcement ${announcementId}`;

export const announcementEvents = {
  AnnouncementSaved: defineEvent('AnnouncementSaved', {
    generation: 5,
    fields: {
      announcementId: field.id(parseAnnouncementId),
      by: field.userId,
      /** 1 publishes the announcement, and each edit adds 1. */
      revision: field.integer,
      text: field.text.personal(),
      /** Milliseconds since the epoch. */
      endsAt: field.integer.orNull(),
    },
    affects: ['subscriptions'],
    ifUndone: keepChanges,
    ifLost: 'harmless',
    redaction: {
      ends: textKey,
      rules: [
        {
          fields: ['text'],
          until: textKey,
          repair: ({ text, announcementId, by }) => text === '' && { type: 'AnnouncementRemoved', announcementId, by },
        },
      ],
    },
  }),

  AnnouncementRemoved: defineEvent('AnnouncementRemoved', {
    generation: 5,
    fields: { announcementId: field.id(parseAnnouncementId), by: field.userId },
    affects: ['subscriptions'],
    ifUndone: keepChanges,
    ifLost: 'precaution',
    redaction: { ends: textKey },
  }),

  /** In the member's own stream. */
  AnnouncementDismissed: defineEvent('AnnouncementDismissed', {
    generation: 5,
    fields: { announcementId: field.id(parseAnnouncementId) },
    affects: ['subscriptions'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
};

export type AnnouncementSaved = EventOf<typeof announcementEvents, 'AnnouncementSaved'>;
export type AnnouncementRemoved = EventOf<typeof announcementEvents, 'AnnouncementRemoved'>;
