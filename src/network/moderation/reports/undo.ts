import type { UserId } from '../../../events/ids.ts';
import type { Withdrawal } from '../../model/declarations/undo-rule.ts';

/** Without its report, the next erasure would destroy the evidence in a post that stays deleted. */
export const keepReports: Withdrawal = {
  describe: ({ type }) => (type === 'ReportMade' ? { noun: 'report' } : undefined),
  repeat({ kept, hasAccount, isLost }) {
    const reports = new Set(kept.flatMap(({ type, reportId }) => (type === 'ReportMade' ? [reportId] : [])));
    return (event) => {
      const { type, reportId, userId, postId } = event;
      if (type === 'ReportMade' && hasAccount(userId as UserId) && !isLost(postId)) reports.add(reportId);
      return reports.has(reportId) ? [event] : [];
    };
  },
};
