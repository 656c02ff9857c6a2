import type { UserId } from '../../events/ids.ts';
import { stateTables } from '../../network/state-tables.ts';
import { uploadsState } from '../../network/instance/media/feature.ts';
import type { SavedRow } from '../backup/saved-tables.ts';
import type { Redactions } from './forget.ts';

type Row = Readonly<Record<string, unknown>>;

/**
 * Omits the rows of deleted accounts, which the source may not have cleaned up yet, and the details of deleted images. Expects the rows in
 * the order of `stateTables`.
 */
export async function* redactRows(rows: AsyncIterable<SavedRow>, redactions: Redactions): AsyncIterable<SavedRow> {
  /** For each table, the keys of the parent rows that were left out. */
  const missingParents = new Map(stateTables.map(({ name }) => [name, new Set<unknown>()]));
  for await (const saved of rows) {
    const table = stateTables.find(({ name }) => name === saved.table);
    if (table === undefined) continue;
    const row = JSON.parse(saved.json) as Row;
    if (table === uploadsState) {
      // The row stays, so that the sweeper deletes the files from a store that the copy shares with its source.
      const emptied = { ...row, state: 'going', picture: null, files: null, bytes: null };
      yield redactions.hasImage(row['id'] as string, row['owner'] as UserId) ? { ...saved, json: JSON.stringify(emptied) } : saved;
      continue;
    }
    const { name, onAccountDeletion, parent } = table;
    const owner = typeof onAccountDeletion === 'object' ? onAccountDeletion.deleteBy : table.owner;
    const isDeleted = (owner && redactions.hasAccount(row[owner] as UserId)) || (parent && missingParents.get(name)!.has(row[parent.by]));
    if (!isDeleted) yield saved;
    else for (const child of stateTables) if (child.parent?.table === name) missingParents.get(child.name)!.add(row[child.parent.key]);
  }
}
