import { field } from '../../../events/fields.ts';
import { channelAccesses, channelPostings } from '../../model/values/channel.ts';
import { defineEvent } from '../../../events/event-types.ts';
import { withAddedField } from '../../../events/added-field.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { keepStricter } from '../../model/declarations/undo-rule.ts';
import { keepChannelClosed } from '../../identity/accounts/recovery.ts';
import { keepDemotions, keepStricterRules } from './recovery.ts';

export const channelCreatorNames = ['EVERYONE', 'STAFF', 'NOBODY'] as const;

export const admissionGeneration = 7;

export const memberRoleField = field.oneOf(['MEMBER', 'MANAGER'] as const);

const rules = { access: field.oneOf(channelAccesses), posting: field.oneOf(channelPostings) };
const aboutUser = { generation: 6, fields: { userId: field.userId }, affects: [] } as const;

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
  }),
  /** The invitation lasts until the user is accepted, removed or banned. */
  ChannelInvitationSent: withAddedField(
    6,
    defineEvent('ChannelInvitationSent', {
      version: 2,
      generation: admissionGeneration,
      fields: {
        userId: field.userId,
        /** The product is adding the user with this role, and accepts the invitation for them in the same request. */
        admitsAs: memberRoleField.optional(),
      },
      affects: [],
      ifUndone: 'harmless',
    }),
  ),
  ChannelManagerAdded: defineEvent('ChannelManagerAdded', { ...aboutUser, affects: ['cache'], ifUndone: keepDemotions }),
  ChannelManagerRemoved: defineEvent('ChannelManagerRemoved', { ...aboutUser, affects: ['cache'], ifUndone: keepDemotions }),
  /** Precedes `AccountSuspended` or `AccountRestored` in the same commit. `by` is absent for a server key. */
  ChannelModerated: defineEvent('ChannelModerated', {
    generation: 6,
    fields: { by: field.userId.optional() },
    affects: [],
    ifUndone: keepChannelClosed,
  }),
  /**
   * Precedes `PostDeleted` in the author's stream. A deletion that begins its commit would enter the moderation record, and thus show the post
   * to staff.
   */
  ChannelPostRemoved: defineEvent('ChannelPostRemoved', {
    generation: 6,
    fields: { postId: field.id(parsePostId), by: field.userId.optional() },
    affects: [],
    ifUndone: 'harmless',
  }),
  ChannelCreatorsSet: defineEvent('ChannelCreatorsSet', {
    generation: 6,
    fields: { creators: field.oneOf(channelCreatorNames) },
    affects: [],
    ifUndone: keepStricter('the stricter rule for creating channels', (event) =>
      channelCreatorNames.findIndex((name) => name === (event?.['creators'] ?? 'STAFF')),
    ),
  }),
};
