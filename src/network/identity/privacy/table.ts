import { readModelTable } from '../../model/declarations/table.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PrivacyChoice } from './events.ts';

/** One row for each enabled setting. */
export const privacy = readModelTable({
  name: 'privacy',
  columns: { user_id: 'uuid not null', choice: 'text collate "C" not null', place: 'bigint not null' },
  key: ['user_id', 'choice'],
  addedBy: { PrivacyChosen: ({ choice, on }, { user }) => (on ? { user_id: user, choice } : []) },
  removedBy: {
    PrivacyChosen: ({ choice }, { user }) => ({ user_id: user, choice }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** SQL condition: the user has enabled this setting. */
export function hasChosen(user: UserSql, choice: PrivacyChoice): string {
  return `exists (select from ${live}.privacy where privacy.user_id = ${user} and choice = '${choice}')`;
}
