import type { UserId } from '../../../events/ids.ts';
import type { UnrecordedRows } from '../../model/unrecorded-rows/unrecorded-rows.ts';
import { sendRowCommand } from '../../model/unrecorded-rows/send-command.ts';
import { exclusiveWordsOf, listFilters, plainFilter } from './list-filters.ts';

export const unrecordedWordGroups: UnrecordedRows = {
  description: 'filters of Mastodon apps',
  selectKeys: `select user_id as key from starling.app_notes where kind = 'filter'`,
  async record(services, userId) {
    const groups = (await listFilters(services.database, userId as UserId)).filter(({ storedAs }) => storedAs === 'word group');
    for (const [index, group] of groups.entries()) {
      // A word that several groups share stays muted until the last of them is a filter.
      const replacedWords = exclusiveWordsOf(group, groups.slice(index));
      await sendRowCommand(
        services,
        userId,
        { type: 'MigrateFilter', filter: plainFilter(group), replacedWords, byOperator: true },
        group.id,
      );
    }
  },
  clear: `delete from starling.app_notes where kind = 'filter' and user_id = any($1)`,
};
