import type { EventLog } from '../../events/event-log.ts';
import { userStreamOf, type UserId } from '../../events/ids.ts';
import { lastPositionOf, packEventPosition, toNumericId } from '../../events/position.ts';
import { Cursors } from '../../network/reporting/event-feed/cursor.ts';
import { stateTables } from '../../network/state-tables.ts';
import type { SavedRow } from '../backup/saved-tables.ts';
import type { Survey } from './survey.ts';
import type { RecoveryPoint, Row } from '../../network/model/recovery.ts';

/** Expects each table after its parent. Tables that no backup contains are left empty, as after a restore. */
export async function* rewindRows(rows: AsyncIterable<SavedRow>, survey: Survey, log: EventLog): AsyncIterable<SavedRow> {
  const position = lastPositionOf(log.id, survey.lastKept);
  const { commit, index } = position;
  const cursor = new Cursors(log).format({ commit: survey.lastKept, index });
  const point: RecoveryPoint = { ...survey, commit, place: packEventPosition(commit, index), numericId: toNumericId(position), cursor };
  const keptParents = new Map(stateTables.map(({ name }) => [name, new Set<unknown>()]));

  for await (const saved of rows) {
    const table = stateTables.find(({ name }) => name === saved.table);
    if (table === undefined || table.backup === 'none') continue;
    const { name, onAccountDeletion, parent } = table;
    const row = JSON.parse(saved.json) as Row;
    const owner = typeof onAccountDeletion === 'object' ? onAccountDeletion.deleteBy : table.owner;
    if (owner && !survey.accounts.has(userStreamOf(row[owner] as UserId))) continue;
    if (parent && !keptParents.get(name)!.has(row[parent.by])) continue;
    const result = table.onRecovery(row, point);
    if (result === false) continue;
    for (const child of stateTables) if (child.parent?.table === name) keptParents.get(child.name)!.add(row[child.parent.key]);
    yield result === true ? saved : { table: name, json: JSON.stringify(result) };
  }
}
