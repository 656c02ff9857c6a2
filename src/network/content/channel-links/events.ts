import { withAddedField } from '../../../events/added-field.ts';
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
  ChannelLinkCreated: withAddedField(
    7,
    defineEvent('ChannelLinkCreated', {
      version: 2,
      generation: 8,
      fields: {
        code: field.nonEmptyText,
        /** Milliseconds since the epoch. */
        expiresAt: field.integer,
        /** Absent for a server key. */
        by: field.userId.optional(),
        /** How many people can use it. Absent if there is no limit. */
        uses: field.integer.optional(),
      },
      affects: [],
      ifUndone: 'harmless',
    }),
  ),
  /**
   * A newcomer's use is recorded before their account is created, so the user may not exist. It is recorded again when a private channel
   * admits them. Each user counts once.
   */
  ChannelLinkUsed: defineEvent('ChannelLinkUsed', {
    generation: 8,
    fields: {
      code: field.nonEmptyText,
      userId: field.userId,
      /** Absent for a server key. */
      creatorId: field.userId.optional(),
      /** A private channel admits the user in this commit, so the creator is notified. */
      admits: field.flag,
    },
    affects: ['subscriptions'],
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
