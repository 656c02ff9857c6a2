import { withAddedField } from '../../../events/added-field.ts';
import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { addedRows, removedRows } from '../../model/declarations/loss-rule.ts';
import type { CarryOver } from '../../model/declarations/undo-rule.ts';

/** A leaked link may be the reason for the recovery. One that was used up would otherwise admit other people than it did. */
const keepEnded: CarryOver = {
  keeps: 'the end of links to channels that were revoked or used up',
  carryOver(undone, kept) {
    const touched = new Set(undone.map(({ code }) => code));
    const links = new Map<unknown, { readonly usesMax: number; readonly userIds: Set<unknown>; isRevoked?: true }>();
    for (const { type, code, uses = Infinity, userId } of [...kept.filter((event) => touched.has(event['code'])), ...undone]) {
      if (type === 'ChannelLinkCreated') links.set(code, { usesMax: uses as number, userIds: new Set() });
      const link = links.get(code);
      if (type === 'ChannelLinkUsed') link?.userIds.add(userId);
      if (type === 'ChannelLinkEnded' && link) link.isRevoked = true;
    }
    const ended = [...links].filter(([, { isRevoked, userIds, usesMax }]) => isRevoked ?? userIds.size >= usesMax);
    return ended.map(([code]) => ({ type: 'ChannelLinkEnded', code }));
  },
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
    ifUndone: keepEnded,
    ifLost: {
      recreate: [
        addedRows(
          'channel_link_uses use join rebuilt.channel_links link on link.id = link_id',
          'link.channel_id as owner, code, user_id as "userId", use.creator_id as "creatorId"',
        ),
      ],
    },
  }),
  /** The link was revoked, or had expired when another was created. */
  ChannelLinkEnded: withAddedField(
    7,
    defineEvent('ChannelLinkEnded', {
      version: 2,
      generation: 9,
      fields: {
        code: field.nonEmptyText,
        /** The manager who revoked it, or the channel itself for a server key. */
        revokedBy: field.userId.optional(),
      },
      affects: [],
      ifUndone: keepEnded,
      ifLost: { recreate: [removedRows('channel_links', 'channel_id as owner, code')] },
    }),
  ),
};
