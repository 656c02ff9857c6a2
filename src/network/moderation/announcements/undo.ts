import type { Withdrawal } from '../../model/declarations/undo-rule.ts';

export const keepChanges: Withdrawal = {
  describe: ({ type }) => ({ noun: type === 'AnnouncementRemoved' ? 'announcement removal' : 'announcement edit' }),
  repeat({ kept }) {
    const published = new Set(kept.map(({ announcementId }) => announcementId));
    return (event) => (published.has(event['announcementId']) ? [event] : []);
  },
};
