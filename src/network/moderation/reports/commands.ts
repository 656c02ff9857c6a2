import { parsePostId } from '../../model/values/post-id.ts';
import { isVersionRange } from './events.ts';
import { parseReportId } from '../../model/values/report-id.ts';
import { operatorOnly } from '../../model/values/operator-flag.ts';
import { limits } from '../../../config/limits.ts';
import { accept, defineCommand, type CommandOf } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';

// No command depends on earlier reports, so they are not part of the actor state. The gateway checks that the reported user or post exists.

/** The gateway generates `reportId`. */
const makeReport = defineCommand('MakeReport', {
  rateLimit: 'unlimited',
  format: 5,
  fields: {
    reportId: field.id(parseReportId),
    userId: field.userId,
    postId: field.id(parsePostId).optional(),
    reason: field.text.where((reason) => reason.length <= limits.reportReasonBytesMax),
    versions: field.matching(isVersionRange).optional(),
    invitedBy: field.userId.optional(),
    forward: field.flag,
  },
  fingerprint: ({ userId, postId, reason }) => [postId ?? userId, reason],
  conflictKey: ({ reportId }) => reportId,
  decide({ forward, ...report }) {
    const made = { ...report, type: 'ReportMade' } as const;
    return forward ? accept(made, { type: 'ReportForwarded', reportId: report.reportId, userId: report.userId }) : accept(made);
  },
});

export type MakeReport = CommandOf<typeof makeReport>;

/** Sent by an operator to the reporter's actor. */
const closeReport = defineCommand('CloseReport', {
  format: 5,
  fields: { reportId: field.id(parseReportId), ofChannel: field.flag, byOperator: operatorOnly },
  fingerprint: ['reportId'],
  conflictKey: ({ reportId }) => reportId,
  decide: ({ reportId, ofChannel }) => accept({ type: 'ReportClosed', reportId, ...(ofChannel && { ofChannel }) }),
});

export const reportCommands = {
  initial: {},
  rejections: [],
  commands: [makeReport, closeReport],
  handlers: {},
} as const;
