import { parsePostId, type PostId } from '../../model/post-id.ts';
import { isVersionRange, type VersionRange } from './events.ts';
import { parseReportId, type ReportId } from '../../model/report-id.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';
import type { OperatorFlag } from '../../model/operator-flag.ts';
import { limits } from '../../../config/limits.ts';
import { accept, parseString, storableText, type CommandDefinition } from '../../../actors/decider.ts';

// No command depends on earlier reports, so they are not part of the actor state. The gateway checks that the reported user or post exists.

/** The gateway generates `reportId`. */
export type MakeReport = {
  readonly type: 'MakeReport';
  readonly reportId: ReportId;
  readonly userId: UserId;
  readonly postId?: PostId;
  readonly reason: string;
  readonly versions?: VersionRange;
  readonly forward?: true;
};
/** Sent by an operator to the reporter's actor. */
export type CloseReport = { readonly type: 'CloseReport'; readonly reportId: ReportId } & Required<OperatorFlag>;

const makeReport: CommandDefinition<MakeReport, object, never> = {
  type: 'MakeReport',
  rateLimit: 'unlimited',
  format: 5,
  parse(body) {
    const reportId = parseString(body['reportId'], parseReportId);
    const userId = parseString(body['userId'], parseUserId);
    const postId = parseString(body['postId'], parsePostId);
    const reason = parseString(body['reason'], storableText);
    if (!reportId || !userId || reason === undefined || reason.length > limits.reportReasonBytesMax) return undefined;
    if (body['postId'] !== undefined && !postId) return undefined;
    const { versions } = body;
    if (versions !== undefined && !isVersionRange(versions)) return undefined;
    return {
      type: 'MakeReport',
      reportId,
      userId,
      ...(postId && { postId }),
      reason,
      ...(versions !== undefined && { versions }),
      ...(body['forward'] === true && { forward: true }),
    };
  },
  fingerprintFields: ({ userId, postId, reason }) => [postId ?? userId, reason],
  conflictKey: ({ reportId }) => reportId,
  decide({ forward, ...report }) {
    const made = { ...report, type: 'ReportMade' } as const;
    return forward ? accept(made, { type: 'ReportForwarded', reportId: report.reportId, userId: report.userId }) : accept(made);
  },
};

const closeReport: CommandDefinition<CloseReport, object, never> = {
  type: 'CloseReport',
  format: 5,
  parse(body) {
    const reportId = parseString(body['reportId'], parseReportId);
    return reportId && { type: 'CloseReport', reportId, byOperator: true };
  },
  fingerprintFields: ({ reportId }) => [reportId],
  conflictKey: ({ reportId }) => reportId,
  decide: ({ reportId }) => accept({ type: 'ReportClosed', reportId }),
};

export const reportCommands = {
  initial: {},
  rejections: [],
  commands: [makeReport, closeReport],
  handlers: {},
} as const;
