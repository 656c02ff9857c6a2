import { field } from '../../../events/fields.ts';
import { addedRows, removedRows } from '../../model/declarations/loss-rule.ts';
import { channelAccesses, channelPostings, parseChannelId } from '../../model/values/channel.ts';
import { userStreamOf } from '../../../events/ids.ts';
import { defineEvent } from '../../../events/event-types.ts';
import { withAddedField } from '../../../events/added-field.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { keepStricter } from '../../model/declarations/undo-rule.ts';
import { keepChannelStanding } from '../../identity/accounts/recovery.ts';
import { channelLogGeneration } from '../channel-log/events.ts';
import { keepDemotions, keepStricterRules } from './recovery.ts';

export const channelCreatorNames = ['EVERYONE', 'STAFF', 'NOBODY'] as const;

/** From this generation on, a channel records admissions, the senders of invitations, and the answers that notify someone. */
const answersGeneration = 7;

/** From this generation on, a member is notified of becoming a manager. */
export const promotionNoticeGeneration = 9;

export const memberRoleField = field.oneOf(['MEMBER', 'MANAGER'] as const);

const rules = { access: field.oneOf(channelAccesses), posting: field.oneOf(channelPostings) };
const managerChange = {
  generation: 6,
  fields: { userId: field.userId },
  affects: ['cache', 'timelines'],
  ifUndone: keepDemotions,
} as const;
const answer = {
  generation: answersGeneration,
  fields: { userId: field.userId, accepted: field.boolean },
  affects: ['subscriptions'],
  ifUndone: 'harmless',
} as const;

// A channel's stream also has events of accounts: `ProfileChanged` for its name, description and picture, `FollowerAccepted` and
// `FollowerRemoved` for its members, `UserBlocked` for bans, `PostPinned`, and those that suspend and delete an account.
export const channelEvents = {
  /** The first event of a channel's stream. A private channel is locked in the same commit. */
  ChannelCreated: defineEvent('ChannelCreated', { generation: 6, fields: rules, affects: ['cache'], ifUndone: 'harmless' }),
  ChannelRulesChanged: defineEvent('ChannelRulesChanged', {
    generation: 6,
    fields: rules,
    affects: ['cache'],
    ifUndone: keepStricterRules,
    ifLost: { recreate: [addedRows('channels', 'id as owner, access, posting')] },
  }),
  /** The invitation lasts until the user is accepted, removed or banned. A later one replaces it. */
  ChannelInvitationSent: withAddedField(
    6,
    defineEvent('ChannelInvitationSent', {
      version: 2,
      generation: answersGeneration,
      fields: {
        userId: field.userId,
        /** The product is adding the user with this role, and accepts the invitation for them in the same request. */
        admitsAs: memberRoleField.optional(),
        /** The manager who sent it, or the channel itself for a server key. Without it, the user is not notified. */
        by: field.userId.optional(),
      },
      affects: ['subscriptions'],
      ifUndone: 'harmless',
    }),
    2,
  ),
  /** Follows `FollowerAccepted` or `FollowerRemoved` in the same commit. After a refusal, managers cannot invite the user again. */
  ChannelInvitationAnswered: defineEvent('ChannelInvitationAnswered', {
    ...answer,
    fields: { ...answer.fields, senderId: field.userId.optional() },
  }),
  /** Follows the events with which a manager approved or declined the user's request. */
  ChannelRequestAnswered: defineEvent('ChannelRequestAnswered', answer),
  ChannelManagerAdded: withAddedField(
    managerChange.generation,
    defineEvent('ChannelManagerAdded', {
      ...managerChange,
      version: 2,
      generation: promotionNoticeGeneration,
      fields: { ...managerChange.fields, notifies: field.flag },
      ifLost: { recreate: [addedRows('channel_managers', 'channel_id as owner, user_id as "userId"')] },
    }),
  ),
  ChannelManagerRemoved: defineEvent('ChannelManagerRemoved', {
    ...managerChange,
    ifLost: { recreate: [removedRows('channel_managers', 'channel_id as owner, user_id as "userId"')] },
  }),
  /**
   * The manager owns the channel for as long as they manage it. Without such a manager, the longest-serving one does. `by` is the former owner,
   * and is absent for a server key and for staff.
   */
  ChannelOwnerChanged: defineEvent('ChannelOwnerChanged', {
    generation: channelLogGeneration,
    fields: { userId: field.userId, by: field.userId.optional(), byStaff: field.flag },
    affects: ['subscriptions'],
    ifUndone: keepDemotions,
    ifLost: { recreate: [addedRows('channel_owners', 'channel_id as owner, user_id as "userId"')] },
  }),
  /** Precedes `AccountSuspended` or `AccountRestored` in the same commit. `by` is absent for a server key. */
  ChannelModerated: defineEvent('ChannelModerated', {
    generation: 6,
    fields: { by: field.userId.optional() },
    affects: [],
    ifUndone: keepChannelStanding,
    ifLost: 'harmless',
  }),
  /**
   * Precedes `PostDeleted` in the author's stream. A deletion that begins its commit would enter the moderation record, and thus show the post
   * to staff.
   */
  ChannelPostRemoved: withAddedField(
    6,
    defineEvent('ChannelPostRemoved', {
      version: 2,
      generation: answersGeneration,
      fields: {
        postId: field.id(parsePostId),
        by: field.userId.optional(),
        /** Set if the author is notified. */
        channelId: field.id(parseChannelId).optional(),
        reason: field.text.personal().optional(),
      },
      affects: ['subscriptions'],
      ifUndone: 'harmless',
      redaction: {
        rules: [
          {
            fields: ['reason'],
            until: ({ channelId }) => (channelId ? [{ stream: userStreamOf(channelId) }] : []),
            repair: { noneBecause: 'a removal needs no reason' },
          },
        ],
      },
    }),
    2,
  ),
  ChannelCreatorsSet: defineEvent('ChannelCreatorsSet', {
    generation: 6,
    fields: { creators: field.oneOf(channelCreatorNames) },
    affects: [],
    ifUndone: keepStricter('the stricter rule for creating channels', (event) =>
      channelCreatorNames.findIndex((name) => name === (event?.['creators'] ?? 'STAFF')),
    ),
    ifLost: 'precaution',
  }),
};
