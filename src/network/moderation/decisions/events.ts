import { limits } from '../../../config/limits.ts';
import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field, type ValuesOf } from '../../../events/fields.ts';
import { isTimedId } from '../../../events/ids.ts';
import type { Branded } from '../../../platform/branded.ts';
import { addedRows } from '../../model/declarations/loss-rule.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { parseReportId } from '../../model/values/report-id.ts';
import { profileMeasures, strikeMeasures } from '../../model/values/strikes.ts';
import { withAddedField } from '../../../events/added-field.ts';
import { keepStanding } from '../../identity/accounts/recovery.ts';
import { inChannel } from '../../model/declarations/undo-rule.ts';

// These events are in the stream of the user or channel they concern. The effects of a decision, an appeal or an expiry follow it in the same commit.

export const allMeasures = [
  'MESSAGE',
  'WARN',
  'DELETE',
  'REMOVE_AVATAR',
  'REMOVE_HEADER',
  'CLEAR_PROFILE',
  'LIMIT',
  'SUSPEND',
  'UNLIMIT',
  'RESTORE',
] as const;
export type Measure = (typeof allMeasures)[number];

/** In a decision about a channel, `DELETE` deletes the channel. `APPOINT_MANAGER` demotes nobody. */
export const channelMeasures = [
  'REPLACE_MANAGERS',
  'APPOINT_MANAGER',
  'TRANSFER_OWNERSHIP',
  'CLEAR_PROFILE',
  'SUSPEND',
  'RESTORE',
  'DELETE',
] as const;
export type ChannelMeasure = (typeof channelMeasures)[number];

export type AnyMeasure = Measure | ChannelMeasure;

export const moderationText = field.text.where((text) => text.length <= limits.moderationWordsBytesMax);

export const decisionFields = {
  decisionId: field.id(parseDecisionId),
  by: field.userId,
  /** Null if the decision is about the whole account. */
  postId: field.id(parsePostId).orNull(),
  /** The moderation actions taken. Empty if no violation was found. */
  measures: field.oneOf(allMeasures).list(),
  /** A copy of the rule's text, because the site's rules can change. Empty if no rule was cited. */
  rule: moderationText,
  /** The moderator's message to the user. */
  words: moderationText.personal(),
  /** When a limit or suspension ends, in milliseconds since the epoch. */
  until: field.integer.orNull(),
  /** The reports that this decision closes. */
  reportIds: field.id(parseReportId).list(),
};

export type DecisionFields = ValuesOf<typeof decisionFields>;

/** The event generation from which channels have reports, decisions and appeals. */
export const channelCasesGeneration = 7;

/** The effects of a decision about a channel have rules of their own. */
const keepCase = inChannel('harmless', keepStanding);

const moderationDecided = defineEvent('ModerationDecided', {
  version: 3,
  generation: channelCasesGeneration,
  // Version 1 could not change profiles.
  upcasters: { 1: (fields) => fields },
  fields: {
    ...decisionFields,
    measures: field.oneOf([...allMeasures, ...channelMeasures]).list(),
    /** Set in the stream of a channel. `managerId` is the member whom the decision makes a manager or the owner. */
    channel: field.record({ managerId: field.userId.optional() }).optional(),
  },
  affects: ['cache', 'subscriptions'],
  ifUndone: keepCase,
  ifLost: 'harmless',
  redaction: { keepBecause: 'the moderation record outlives the account' },
});

const withChannel = withAddedField(5, moderationDecided);

export const moderationEvents = {
  ModerationDecided: {
    ...withChannel,
    version: 4,
    generation: 8,
    // Version 3 could not transfer a channel.
    upcasters: { ...withChannel.upcasters, 3: (fields) => fields },
    oldest({ measures, channel }) {
      if (measures.includes('TRANSFER_OWNERSHIP')) return { version: 4, generation: 8 };
      if (channel) return { version: 3, generation: channelCasesGeneration };
      return changesProfile(measures) ? { version: 2, generation: 5 } : { version: 1, generation: 4 };
    },
  } as typeof moderationDecided,

  /** A staff-only note, with no effect on the account. */
  NoteMade: defineEvent('NoteMade', {
    generation: 4,
    fields: { by: field.userId, words: moderationText.personal() },
    affects: ['cache'],
    ifUndone: 'harmless',
    redaction: { rules: [{ fields: ['words'] }] },
  }),

  /** `by` is the manager who appeals for a channel. */
  AppealMade: withAddedField(
    4,
    defineEvent('AppealMade', {
      version: 2,
      generation: channelCasesGeneration,
      fields: { decisionId: field.id(parseDecisionId), words: moderationText.personal(), by: field.userId.optional() },
      affects: ['cache'],
      ifUndone: keepCase,
      ifLost: 'harmless',
      redaction: { rules: [{ fields: ['words'] }] },
    }),
  ),

  AppealAnswered: defineEvent('AppealAnswered', {
    generation: 4,
    fields: { decisionId: field.id(parseDecisionId), by: field.userId, granted: field.boolean, words: moderationText.personal() },
    affects: ['cache', 'subscriptions'],
    ifUndone: keepCase,
    ifLost: 'harmless',
    redaction: { keepBecause: 'the moderation record outlives the account' },
  }),

  /** A password reset link was issued to a staff member. `by` is null for the command line. */
  ResetLinkGiven: defineEvent('ResetLinkGiven', {
    generation: 4,
    fields: { by: field.userId.orNull() },
    affects: ['cache', 'subscriptions'],
    ifUndone: 'harmless',
  }),

  /** A temporary limit or suspension expired. */
  MeasuresEnded: defineEvent('MeasuresEnded', {
    generation: 4,
    fields: { decisionId: field.id(parseDecisionId) },
    affects: ['cache', 'subscriptions'],
    ifUndone: keepCase,
    ifLost: 'harmless',
  }),
  /** The user's posts and notifications now reach only their followers. */
  AccountLimited: defineEvent('AccountLimited', {
    generation: 4,
    fields: {},
    affects: ['cache', 'timelines'],
    ifUndone: keepStanding,
    ifLost: { recreate: [addedRows('limitations', 'user_id as owner')] },
  }),
  AccountUnlimited: defineEvent('AccountUnlimited', {
    generation: 4,
    fields: {},
    affects: ['cache', 'timelines'],
    ifUndone: keepStanding,
    ifLost: 'harmless',
  }),
};

export type ModerationDecided = EventOf<typeof moderationEvents, 'ModerationDecided'>;

export function changesProfile(measures: readonly AnyMeasure[]): boolean {
  return profileMeasures.some((measure) => measures.includes(measure));
}

/** Whether the decision penalizes the user. Only strikes can be appealed, and a message alone is not one. */
export function isStrike(measures: readonly AnyMeasure[]): boolean {
  return strikeMeasures.some((measure) => measures.includes(measure));
}

/** The only detail of a decision that reporters can see. */
export function reportOutcome(measures: readonly AnyMeasure[]): 'ACTED' | 'DISMISSED' {
  return isStrike(measures) || measures.includes('MESSAGE') || measures.includes('REPLACE_MANAGERS') ? 'ACTED' : 'DISMISSED';
}

/** A UUIDv7, or `commandLineDecisionId`. */
export type DecisionId = Branded<string, 'DecisionId'>;

/** A suspension from the command line has no decision id. Appeals use this one while the suspension lasts. */
export const commandLineDecisionId = 'command-line' as DecisionId;

export function parseDecisionId(text: string): DecisionId | undefined {
  return isTimedId(text) || text === commandLineDecisionId ? (text as DecisionId) : undefined;
}
