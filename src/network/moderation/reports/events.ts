import type { PostId } from '../../model/values/post-id.ts';
import type { UserId } from '../../../events/ids.ts';
import { defineEvent, isId, isText, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { isRecord } from '../../../platform/json.ts';
import { parseReportId, type ReportId } from '../../model/values/report-id.ts';
import { isChannelId } from '../../model/values/channel.ts';
import { withAddedField } from '../../../events/added-field.ts';
import { channelCasesGeneration } from '../decisions/events.ts';
import { keepReports } from './undo.ts';

// These events are stored in the reporter's stream.

/** `userId` is the reported user or channel, or the author of the reported post. `postId` may be a direct message's id. */
export type ReportMade = {
  readonly type: 'ReportMade';
  readonly reportId: ReportId;
  readonly userId: UserId;
  readonly postId?: PostId;
  readonly reason: string;
  /** Set if the reporter had access to only some versions of an edited post. */
  readonly versions?: VersionRange;
  /** The manager who last invited the reporter to the reported channel. */
  readonly invitedBy?: UserId;
};
/** Versions are numbered by edit, and the original post is 0. Both ends are included. */
export type VersionRange = { readonly first: number; readonly last: number };

const reportKey = ({ reportId }: { readonly reportId: ReportId }) => `report ${reportId}`;

export const reportEvents = {
  /** Follows a `ReportMade` about the remote user `userId`, if the reporter wants their server to get a copy. */
  ReportForwarded: defineEvent('ReportForwarded', {
    generation: 5,
    fields: { reportId: field.id(parseReportId), userId: field.userId },
    affects: ['cache'],
    ifUndone: 'harmless',
  }),
  ReportMade: defineEvent<ReportMade, [ReportId, UserId, PostId | null, string, (number | UserId)?, number?]>({
    version: 3,
    generation: channelCasesGeneration,
    oldest({ userId, versions }) {
      if (isChannelId(userId)) return { version: 3, generation: channelCasesGeneration };
      return versions === undefined ? { version: 1, generation: 3 } : { version: 2, generation: 5 };
    },
    personal: ['reason'],
    affects: [],
    ifUndone: keepReports,
    ifLost: 'harmless',
    redaction: {
      keepBecause: 'deleting an account must not remove reports',
      rules: [
        { fields: ['reason'], until: reportKey, outlivesStream: true, repair: { noneBecause: 'a report without a reason can be closed' } },
      ],
    },
    // Only a post has versions, and only a channel has an inviter, so they share the last fields.
    toFields({ reportId, userId, postId, reason, versions, invitedBy }) {
      const common = [reportId, userId, postId ?? null, reason] as const;
      if (versions) return [...common, versions.first, versions.last];
      return invitedBy ? [...common, invitedBy] : [...common];
    },
    fits: ([reportId, userId, postId, reason, ...rest]) =>
      isId(reportId) &&
      isId(userId) &&
      (postId === null || isId(postId)) &&
      isText(reason) &&
      (isChannelId(userId as string) ? rest.length <= 1 && rest.every(isId) : [0, 2].includes(rest.length) && rest.every(isVersionNumber)),
    fromFields: ([reportId, userId, postId, reason, first, last]) => ({
      type: 'ReportMade',
      reportId,
      userId,
      ...(postId !== null && { postId }),
      reason,
      ...(typeof first === 'number' && last !== undefined && { versions: { first, last } }),
      ...(typeof first === 'string' && { invitedBy: first }),
    }),
    // Version 1 always referred to all versions up to the report, and version 2 could not be about a channel.
    upcasters: { 1: (fields) => fields, 2: (fields) => fields },
  }),

  /** An operator has purged the remote reporter's domain. If the report was open, `ReportClosed` follows in the same commit. */
  ReportPurged: defineEvent('ReportPurged', {
    generation: 6,
    fields: { reportId: field.id(parseReportId) },
    affects: ['cache'],
    ifUndone: keepReports,
    ifLost: 'harmless',
    redaction: { ends: reportKey },
  }),

  /** An operator closed the report. Closing it again has no effect. */
  ReportClosed: withAddedField(
    3,
    defineEvent('ReportClosed', {
      version: 2,
      generation: channelCasesGeneration,
      fields: { reportId: field.id(parseReportId), ofChannel: field.flag },
      affects: ['cache', 'subscriptions'],
      ifUndone: keepReports,
      ifLost: 'harmless',
    }),
  ),
};

export type ReportClosed = EventOf<typeof reportEvents, 'ReportClosed'>;

export function isVersionRange(value: unknown): value is VersionRange {
  return isRecord(value) && isVersionNumber(value['first']) && isVersionNumber(value['last']);
}

function isVersionNumber(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}
