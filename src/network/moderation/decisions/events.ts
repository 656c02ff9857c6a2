import { defineEmptyEvent, defineEvent, defineIdEvent, isId, isText } from '../../../events/event-types.ts';
import { isTimedId, type UserId } from '../../../events/ids.ts';
import type { Branded } from '../../../platform/branded.ts';
import type { PostId } from '../../model/post-id.ts';
import type { ReportId } from '../../model/report-id.ts';

// These events are in the stream of the user they concern. The effects of a decision, an appeal or an expiry follow it in the same commit.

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

export interface DecisionFields {
  readonly decisionId: DecisionId;
  readonly by: UserId;
  /** Null if the decision is about the whole account. */
  readonly postId: PostId | null;
  /** The moderation actions taken. Empty if no violation was found. */
  readonly measures: readonly Measure[];
  /** A copy of the rule's text, because the site's rules can change. Empty if no rule was cited. */
  readonly rule: string;
  /** The moderator's message to the user. */
  readonly words: string;
  /** When a limit or suspension ends, in milliseconds since the epoch. */
  readonly until: number | null;
  /** The reports that this decision closes. */
  readonly reportIds: readonly ReportId[];
}
export type ModerationDecided = { readonly type: 'ModerationDecided' } & DecisionFields;
/** A temporary limit or suspension expired. */
export type MeasuresEnded = { readonly type: 'MeasuresEnded'; readonly decisionId: DecisionId };
/** The user's posts and notifications now reach only their followers. */
export type AccountLimited = { readonly type: 'AccountLimited' };
export type AccountUnlimited = { readonly type: 'AccountUnlimited' };
/** A staff-only note, with no effect on the account. */
export type NoteMade = { readonly type: 'NoteMade'; readonly by: UserId; readonly words: string };
export type AppealMade = { readonly type: 'AppealMade'; readonly decisionId: DecisionId; readonly words: string };
export type AppealAnswered = {
  readonly type: 'AppealAnswered';
  readonly decisionId: DecisionId;
  readonly by: UserId;
  readonly granted: boolean;
  readonly words: string;
};
/** A password reset link was issued to a staff member. `by` is null for the command line. */
export type ResetLinkGiven = { readonly type: 'ResetLinkGiven'; readonly by: UserId | null };

type StoredDecisionFields = [DecisionId, UserId, PostId | null, readonly Measure[], string, string, number | null, readonly ReportId[]];

export const moderationEvents = {
  ModerationDecided: defineEvent<ModerationDecided, StoredDecisionFields>({
    version: 2,
    generation: 5,
    oldest: ({ measures }) => (changesProfile(measures) ? { version: 2, generation: 5 } : { version: 1, generation: 4 }),
    // Version 1 could not change profiles.
    upcasters: { 1: (fields) => fields },
    personal: ['words'],
    redaction: { keepBecause: 'the moderation record outlives the account' },
    toFields: (event) => [event.decisionId, event.by, event.postId, event.measures, event.rule, event.words, event.until, event.reportIds],
    fits: ([decisionId, by, postId, measures, rule, words, until, reportIds, ...rest]) =>
      Array.isArray(reportIds) &&
      [decisionId, by, ...reportIds].every(isId) &&
      (postId === null || isId(postId)) &&
      areMeasures(measures) &&
      [rule, words].every(isText) &&
      (until === null || Number.isSafeInteger(until)) &&
      rest.length === 0,
    fromFields([decisionId, by, postId, measures, rule, words, until, reportIds]) {
      return { type: 'ModerationDecided', decisionId, by, postId, measures, rule, words, until, reportIds };
    },
  }),

  NoteMade: defineEvent<NoteMade, [UserId, string]>({
    version: 1,
    generation: 4,
    personal: ['words'],
    redaction: { rules: [{ fields: ['words'] }] },
    toFields: ({ by, words }) => [by, words],
    fits: ([by, words, ...rest]) => isId(by) && isText(words) && rest.length === 0,
    fromFields: ([by, words]) => ({ type: 'NoteMade', by, words }),
  }),

  AppealMade: defineEvent<AppealMade, [DecisionId, string]>({
    version: 1,
    generation: 4,
    personal: ['words'],
    redaction: { rules: [{ fields: ['words'] }] },
    toFields: ({ decisionId, words }) => [decisionId, words],
    fits: ([decisionId, words, ...rest]) => isId(decisionId) && isText(words) && rest.length === 0,
    fromFields: ([decisionId, words]) => ({ type: 'AppealMade', decisionId, words }),
  }),

  AppealAnswered: defineEvent<AppealAnswered, [DecisionId, UserId, boolean, string]>({
    version: 1,
    generation: 4,
    personal: ['words'],
    redaction: { keepBecause: 'the moderation record outlives the account' },
    toFields: ({ decisionId, by, granted, words }) => [decisionId, by, granted, words],
    fits: ([decisionId, by, granted, words, ...rest]) =>
      isId(decisionId) && isId(by) && typeof granted === 'boolean' && isText(words) && rest.length === 0,
    fromFields: ([decisionId, by, granted, words]) => ({ type: 'AppealAnswered', decisionId, by, granted, words }),
  }),

  ResetLinkGiven: defineEvent<ResetLinkGiven, [UserId | null]>({
    version: 1,
    generation: 4,
    personal: [],
    toFields: ({ by }) => [by],
    fits: ([by, ...rest]) => (by === null || isId(by)) && rest.length === 0,
    fromFields: ([by]) => ({ type: 'ResetLinkGiven', by }),
  }),

  MeasuresEnded: defineIdEvent<MeasuresEnded>('MeasuresEnded', 'decisionId', 4),
  AccountLimited: defineEmptyEvent<AccountLimited>('AccountLimited', 4),
  AccountUnlimited: defineEmptyEvent<AccountUnlimited>('AccountUnlimited', 4),
};

export function areMeasures(value: unknown): value is readonly Measure[] {
  return Array.isArray(value) && value.every((each) => allMeasures.includes(each as Measure));
}

export function changesProfile(measures: readonly Measure[]): boolean {
  return measures.includes('REMOVE_AVATAR') || measures.includes('REMOVE_HEADER') || measures.includes('CLEAR_PROFILE');
}

/** Whether the decision penalizes the user. Only strikes can be appealed, and a message alone is not one. */
export function isStrike(measures: readonly Measure[]): boolean {
  return (
    changesProfile(measures) ||
    measures.some((measure) => measure === 'WARN' || measure === 'DELETE' || measure === 'LIMIT' || measure === 'SUSPEND')
  );
}

/** The only detail of a decision that reporters can see. */
export function reportOutcome(measures: readonly Measure[]): 'ACTED' | 'DISMISSED' {
  return isStrike(measures) || measures.includes('MESSAGE') ? 'ACTED' : 'DISMISSED';
}

/** A UUIDv7, or `commandLineDecisionId`. */
export type DecisionId = Branded<string, 'DecisionId'>;

/** A suspension from the command line has no decision id. Appeals use this one while the suspension lasts. */
export const commandLineDecisionId = 'command-line' as DecisionId;

export function parseDecisionId(text: string): DecisionId | undefined {
  return isTimedId(text) || text === commandLineDecisionId ? (text as DecisionId) : undefined;
}
