import { bareEvent, defineEvent, eventAbout, isId, isText } from '../../../events/event-types.ts';
import { isTimedId } from '../../../events/ids.ts';
import type { Branded } from '../../../platform/branded.ts';
import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/post-id.ts';
import type { ReportId } from '../../model/report-id.ts';

// These events are in the stream of the user they concern. The effects of a decision, an appeal or an expiry follow it in the same commit.

export const allMeasures = [
  'MESSAGE',
  'WARN',
  'DELETE',
  'REMOVE_AVATAR',
  'REMOVE_HEADER',
  'LIMIT',
  'SUSPEND',
  'UNLIMIT',
  'RESTORE',
] as const;
export type Measure = (typeof allMeasures)[number];

export interface Decided {
  readonly decisionId: DecisionId;
  readonly by: UserId;
  /** Null where it is about the person as a whole. */
  readonly postId: PostId | null;
  /** None: nothing is wrong. */
  readonly measures: readonly Measure[];
  /** As it read then: the site's rules may change. Empty for none. */
  readonly rule: string;
  /** For the person. */
  readonly words: string;
  /** When a limit or suspension ends, in milliseconds since the epoch. */
  readonly until: number | null;
  /** The reports that it closes. */
  readonly reportIds: readonly ReportId[];
}
export type ModerationDecided = { readonly type: 'ModerationDecided' } & Decided;
/** The time of a decision is up. */
export type MeasuresEnded = { readonly type: 'MeasuresEnded'; readonly decisionId: DecisionId };
/** Only followers see what the user writes, and hear of it. */
export type AccountLimited = { readonly type: 'AccountLimited' };
export type AccountUnlimited = { readonly type: 'AccountUnlimited' };
/** For moderators alone. It changes nothing. */
export type NoteMade = { readonly type: 'NoteMade'; readonly by: UserId; readonly words: string };
export type AppealMade = { readonly type: 'AppealMade'; readonly decisionId: DecisionId; readonly words: string };
export type AppealAnswered = {
  readonly type: 'AppealAnswered';
  readonly decisionId: DecisionId;
  readonly by: UserId;
  readonly granted: boolean;
  readonly words: string;
};
/** A moderator was handed a link that sets the user's password. Null: the command line was. */
export type ResetLinkGiven = { readonly type: 'ResetLinkGiven'; readonly by: UserId | null };

type DecidedFields = [DecisionId, UserId, PostId | null, readonly Measure[], string, string, number | null, readonly ReportId[]];

export const moderationEvents = {
  ModerationDecided: defineEvent<ModerationDecided, DecidedFields>({
    version: 2,
    generation: 5,
    oldest: ({ measures }) => (removesPictures(measures) ? { version: 2, generation: 5 } : { version: 1, generation: 4 }),
    // Version 1 could not remove profile pictures.
    upcasters: { 1: (fields) => fields },
    personal: ['words'],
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
    toFields: ({ by, words }) => [by, words],
    fits: ([by, words, ...rest]) => isId(by) && isText(words) && rest.length === 0,
    fromFields: ([by, words]) => ({ type: 'NoteMade', by, words }),
  }),

  AppealMade: defineEvent<AppealMade, [DecisionId, string]>({
    version: 1,
    generation: 4,
    personal: ['words'],
    toFields: ({ decisionId, words }) => [decisionId, words],
    fits: ([decisionId, words, ...rest]) => isId(decisionId) && isText(words) && rest.length === 0,
    fromFields: ([decisionId, words]) => ({ type: 'AppealMade', decisionId, words }),
  }),

  AppealAnswered: defineEvent<AppealAnswered, [DecisionId, UserId, boolean, string]>({
    version: 1,
    generation: 4,
    personal: ['words'],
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

  MeasuresEnded: eventAbout<MeasuresEnded>('MeasuresEnded', 'decisionId', 4),
  AccountLimited: bareEvent<AccountLimited>('AccountLimited', 4),
  AccountUnlimited: bareEvent<AccountUnlimited>('AccountUnlimited', 4),
};

export function areMeasures(value: unknown): value is readonly Measure[] {
  return Array.isArray(value) && value.every((each) => allMeasures.includes(each as Measure));
}

export function removesPictures(measures: readonly Measure[]): boolean {
  return measures.includes('REMOVE_AVATAR') || measures.includes('REMOVE_HEADER');
}

/** Is something held against the person? Only that can be appealed: a message is no strike. */
export function isStrike(measures: readonly Measure[]): boolean {
  return (
    removesPictures(measures) ||
    measures.some((measure) => measure === 'WARN' || measure === 'DELETE' || measure === 'LIMIT' || measure === 'SUSPEND')
  );
}

/** All that a reporter learns. */
export function outcomeOf(measures: readonly Measure[]): 'ACTED' | 'DISMISSED' {
  return isStrike(measures) || measures.includes('MESSAGE') ? 'ACTED' : 'DISMISSED';
}

/** UUIDv7, or `byCommandLine`. */
export type DecisionId = Branded<string, 'DecisionId'>;

/** A suspension from the command line has no id of its own. While it lasts, it is appealed by this one. */
export const byCommandLine = 'command-line' as DecisionId;

export function parseDecisionId(text: string): DecisionId | undefined {
  return isTimedId(text) || text === byCommandLine ? (text as DecisionId) : undefined;
}
