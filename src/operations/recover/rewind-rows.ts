import type { EventLog } from '../../events/event-log.ts';
import { userStreamOf, type UserId } from '../../events/ids.ts';
import { lastPositionOf, packEventPosition } from '../../events/position.ts';
import { Cursors } from '../../network/integration/event-feed/cursor.ts';
import { stateTables } from '../../network/state-tables.ts';
import type { SiteKey } from '../../platform/site-key.ts';
import type { SavedRow } from '../backup/saved-tables.ts';
import type { Survey } from './survey.ts';
import type { RecoveryPoint, Row } from '../../network/model/declarations/recovery.ts';
import { readNumericIds } from '../../network/instance/rewinds/setting.ts';
import type { StateTable } from '../../network/model/declarations/state-table.ts';

/** Returns whether to keep a row, or a row that replaces it. It expects each table after its parent. */
export type RowRewinder = (table: StateTable, row: Row) => boolean | Row;

export async function createRowRewinder(survey: Survey, log: EventLog, siteKey?: SiteKey): Promise<RowRewinder> {
  const position = lastPositionOf(log.id, survey.lastKept);
  const { commit, index } = position;
  const cursor = new Cursors(log).format({ commit: survey.lastKept, index });
  const numericId = (await readNumericIds(log)).format(position);
  const endedRows = survey.endedAccess.findRows({ siteKey, namespace: log.namespace });
  const point: RecoveryPoint = { ...survey, commit, place: packEventPosition(commit, index), numericId, cursor, endedRows };
  const keptParents = new Map(stateTables.map(({ name }) => [name, new Set<unknown>()]));

  return (table, row) => {
    if (table.backup === 'none') return false;
    const { name, onAccountDeletion, parent } = table;
    const owner = typeof onAccountDeletion === 'object' ? onAccountDeletion.deleteBy : table.owner;
    if (owner && !survey.accounts.has(userStreamOf(row[owner] as UserId))) return false;
    if (parent && !keptParents.get(name)!.has(row[parent.by])) return false;
    const result = table.onRecovery(row, point);
    if (result === false) return false;
    for (const child of stateTables) if (child.parent?.table === name) keptParents.get(child.name)!.add(row[child.parent.key]);
    return result;
  };
}

/** Tables that no backup contains are left empty, as after a restore. */
export async function* rewindRows(
  rows: AsyncIterable<SavedRow>,
  survey: Survey,
  log: EventLog,
  siteKey?: SiteKey,
): AsyncIterable<SavedRow> {
  const rewind = await createRowRewinder(survey, log, siteKey);
  for await (const saved of rows) {
    const table = stateTables.find(({ name }) => name === saved.table);
    const result = table !== undefined && rewind(table, JSON.parse(saved.json) as Row);
    if (result !== false) yield result === true ? saved : { table: saved.table, json: JSON.stringify(result) };
  }
}
