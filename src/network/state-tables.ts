import { isRevoked } from './identity/accounts/ended-sessions.ts';
import { consumers, features } from './registry.ts';

import type { StateTable } from './model/declarations/state-table.ts';
import { checkpointTableOf } from './model/jobs/log-consumer.ts';
import { isBy } from './model/declarations/recovery.ts';
import { userStreamOf, type UserId } from '../events/ids.ts';

export const sessionsState: StateTable = {
  name: 'starling.sessions',
  description: 'sessions and app authorizations',
  notInLogBecause: 'they are credentials that users renew by logging in',
  backup: 'all',
  onRecovery: (row, { time, place, omitted }) =>
    isBy(row['created_at'], time) && Number(row['place'] ?? 0) <= place && !omitted.loggedOut.has(userStreamOf(row['user_id'] as UserId)),
  onAccountDeletion: 'by-feature',
  owner: 'user_id',
  expiry: 'by-feature',
  onErasure: { rewriteAfter: (database) => database.query({ text: `delete from starling.sessions where ${isRevoked}` }) },
  dependsOnPositions: true,
};

/** The tables that cannot be rebuilt from the log, in the order in which they are restored. Backups, `log copy`, retention and docs/reference/data.md use it. */
export const stateTables: readonly StateTable[] = [
  sessionsState,
  {
    name: 'starling.log_in_attempts',
    description: 'counters of login attempts',
    notInLogBecause: 'the data is short-lived',
    backup: {
      where: `window_start = ${Number.MAX_SAFE_INTEGER}`,
      description: 'only the row from which earlier versions read the registration mode',
    },
    // The registration mode of earlier versions. An event in the log overrides it.
    onRecovery: (row) => row['window_start'] === Number.MAX_SAFE_INTEGER,
    onAccountDeletion: 'keep',
    expiry: 'by-feature',
    onErasure: 'rewrite',
  },
  ...features.flatMap(({ state }) => state?.tables ?? []),
  ...consumers.map(checkpointTableOf),
];

/** The engine's bookkeeping. It describes one database, so it is never copied, and a new database recreates it. */
export const bookkeepingTables: readonly string[] = [
  'starling.additions',
  'starling.checkpoints',
  'starling.leases',
  'starling.migrations',
  'starling.moved_spaces',
  'starling.projection_candidates',
  'starling.row_migration',
  'starling.state_origin',
];

/** Lists the contents of tables for a message. By default, these are the tables that are worth restoring from a backup. */
export function describeState(tables: readonly StateTable[] = stateTables.filter(({ backup }) => backup !== 'none')): string {
  return tables.map(({ description }) => description).join('; ');
}
