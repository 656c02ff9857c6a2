import type { PostId } from '../posts/events.ts';
import type { Branded, UserId } from '../../events/ids.ts';
import { defineEvent, eventAbout, isId, isText } from '../../events/event-types.ts';
import type { Clock } from '../../clock.ts';
import type { Random } from '../../random.ts';
import { isTimedId, newTimedId } from '../../events/ids.ts';

// What users tell the operators of others. Both stand in the stream of who reported.

/** `userId`: who is reported, or the author of the post that is. `postId` may name a message. */
export type ReportMade = {
  readonly type: 'ReportMade';
  readonly reportId: ReportId;
  readonly userId: UserId;
  readonly postId?: PostId;
  readonly reason: string;
};
/** By an operator. Closing a report again changes nothing. */
export type ReportClosed = { readonly type: 'ReportClosed'; readonly reportId: ReportId };

export const reportEvents = {
  ReportMade: defineEvent<ReportMade, [ReportId, UserId, PostId | null, string]>({
    version: 1,
    generation: 3,
    personal: ['reason'],
    toFields: ({ reportId, userId, postId, reason }) => [reportId, userId, postId ?? null, reason],
    fits: ([reportId, userId, postId, reason, ...rest]) =>
      isId(reportId) && isId(userId) && (postId === null || isId(postId)) && isText(reason) && rest.length === 0,
    fromFields: ([reportId, userId, postId, reason]) => ({
      type: 'ReportMade',
      reportId,
      userId,
      ...(postId !== null && { postId }),
      reason,
    }),
  }),

  ReportClosed: eventAbout<ReportClosed>('ReportClosed', 'reportId', 3),
};

/** UUIDv7: operators name a report by it. */
export type ReportId = Branded<string, 'ReportId'>;

export function parseReportId(text: string): ReportId | undefined {
  return isTimedId(text) ? (text as ReportId) : undefined;
}

export function newReportId(clock: Clock, random: Random): ReportId {
  return newTimedId(clock, random) as ReportId;
}
