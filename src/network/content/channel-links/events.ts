import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { CarryOver } from '../../model/declarations/undo-rule.ts';

/** A leaked link may be the reason for the recovery. */
const keepRevoked: CarryOver = {
  keeps: 'the revocation of links to channels',
  carryOver: (undone, kept) => undone.filter(({ code }) => kept.some((event) => event['code'] === code)),
};

// These events are in the channel's stream. They are not in the event feed, so `starling commits` shows none of their fields.
export const channelLinkEvents = {
  /** The link also ends with a `ChannelManagerRemoved` of its creator. */
  ChannelLinkCreated: defineEvent('ChannelLinkCreated', {
    generation: 7,
    fields: {
      code: field.nonEmptyText,
      /** Milliseconds since the epoch. */
      expiresAt: field.integer,
      /** Absent for a server key. */
      by: field.userId.optional(),
    },
    affects: [],
    ifUndone: 'harmless',
  }),
  /** The link was revoked, or had expired when another was created. */
  ChannelLinkEnded: defineEvent('ChannelLinkEnded', {
    generation: 7,
    fields: { code: field.nonEmptyText },
    affects: [],
    ifUndone: keepRevoked,
  }),
};
