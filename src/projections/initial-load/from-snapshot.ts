import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { finishSettingsSql, postponedKeySql } from '../replay/shadow.ts';
import { hashDefinition, readHeader, rowsFile, type SavedTable, type SnapshotHeader } from '../snapshot/format.ts';
import { buildInShadow, type BuildContext, type LoadContext } from './build.ts';
import { inSchema } from '../tables/table-sql.ts';

/**
 * Fills an empty read model from its snapshot. If the snapshot was saved during an account's cleanup, the runner finishes that afterwards.
 * @throws if the snapshot is damaged or does not match. The read model is then unchanged.
 */
export async function loadFromSnapshot(folder: string, context: LoadContext): Promise<void> {
  await loadRows(folder, await readHeader(folder, context.projection.name, context.log), context);
}

/** Like `loadFromSnapshot`, but does not compare the snapshot with the log. */
export async function loadRows(folder: string, header: SnapshotHeader, context: BuildContext): Promise<void> {
  const { name, schema, version, tables } = context.projection;
  if (header.schema !== schema || header.version !== version) throw new Error('it was saved by a different version of the read model');
  if (namesOf(header.tables) !== namesOf(tables)) throw new Error('it has different tables');
  const path = join(folder, rowsFile(name));
  const total = header.tables.reduce((sum, { bytes }) => sum + bytes, 0);
  if ((await stat(path)).size !== total) throw new Error(`${rowsFile(name)} has the wrong size`);

  let done = 0;
  const count = (bytes: number): void => context.report({ phase: 'loading the snapshot', done: (done += bytes), total, unit: 'bytes' });
  const projection = { ...context.projection, tables: tables.map((table) => ({ ...table, indexedAfterLoad: true })) };
  // One transaction is enough, because an interrupted load starts over anyway. One for each table and index would dominate a small load.
  await buildInShadow({ ...context, projection }, (database, held) =>
    database.transaction({ synchronousCommit: false }, async (db) => {
      for (const saved of header.tables) {
        const table = tables.find((declared) => declared.name === saved.name)!;
        const target = `${held.schema}.${table.name}`;
        if (saved.definition !== (await hashDefinition(db, held.schema, table)))
          throw new Error(`its table "${table.name}" has a different definition`);
        // FREEZE allows index-only scans without a vacuum. It requires a table that was emptied in the same transaction.
        await db.query({ text: `truncate ${target}` });
        await db.copy!().from(`copy ${target} from stdin (format binary, freeze)`, readTable(path, done, saved, count));
      }
      await db.query({ text: finishSettingsSql });
      for (const [index, table] of tables.entries()) {
        context.report({ phase: 'building indexes', done: index, total: tables.length, unit: 'tables' });
        await db.query({
          text: inSchema([...table.indexes, postponedKeySql(table), `analyze schema.${table.name}`].join(';'), held.schema),
        });
      }
      held.place = header.place;
    }),
  );
}

function namesOf(tables: readonly { readonly name: string }[]): string {
  return JSON.stringify(tables.map(({ name }) => name).toSorted());
}

async function* readTable(path: string, start: number, saved: SavedTable, count: (bytes: number) => void): AsyncIterable<Buffer> {
  const sum = createHash('sha256');
  for await (const chunk of createReadStream(path, { start, end: start + saved.bytes - 1 }) as AsyncIterable<Buffer>) {
    sum.update(chunk);
    yield chunk;
    count(chunk.length);
  }
  if (sum.digest('hex') !== saved.sha256) throw new Error(`${basename(path)} does not match its checksum`);
}
