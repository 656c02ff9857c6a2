import { fileURLToPath } from 'node:url';
import { IdSet } from '../../../src/actors/id-set.ts';
import type { RecordedCommit } from '../../../src/events/event-log.ts';
import type { UserEvent } from '../../../src/events/event-types.ts';
import { streamOwner, type UserId } from '../../../src/events/ids.ts';
import { decider, type UserState } from '../../../src/network/commands.ts';
import { loadExtension } from '../../../src/network/extension/module/load.ts';
import { createExtensionProjection } from '../../../src/network/extension/tables/projection.ts';
import { projections } from '../../../src/network/tables.ts';
import { inSchema } from '../../../src/projections/tables/table-sql.ts';
import type { Database, Queryable } from '../../../src/projections/postgres/database.ts';
import { tableSql, type Projection } from '../../../src/projections/projection.ts';

/** The rows of every table, by `projection.table`. */
export type Rows = Record<string, readonly Record<string, unknown>[]>;

const example = await loadExtension(fileURLToPath(new URL('../../../examples/running-app/extension.js', import.meta.url)));
const allProjections = [...projections, createExtensionProjection(example)!];

/** Applies the commits as a running node does: in batches, with a step of the account cleanup after each. */
export function projectRows(database: Database, commits: readonly RecordedCommit[], batchSize: number): Promise<Rows> {
  return buildRows(database, async (db, { schema, tables, write, cleanUp }) => {
    await db.query({ text: inSchema(tables.map(tableSql).join(';'), schema) });
    for (let at = 0; at < commits.length; at += batchSize) {
      await write(db, schema, commits.slice(at, at + batchSize));
      await cleanUp?.step(db, schema);
    }
  });
}

/** Uses the bulk loader, as the replay of an erasure does. */
export function replayRows(database: Database, commits: readonly RecordedCommit[]): Promise<Rows> {
  return buildRows(database, async (db, { schema, tables, write, startLoad }) => {
    const run = (statements: readonly string[]) => db.query({ text: inSchema(statements.join(';'), schema) });
    await run(tables.map((table) => (table.indexedAfterLoad ? table.create : tableSql(table))));
    const loader = startLoad?.(schema);
    if (loader === undefined) return write(db, schema, commits);
    for (const commit of commits) loader.add(commit);
    await loader.take()(db);
    await run([
      ...loader.afterLoad(),
      ...tables.flatMap(({ indexedAfterLoad, indexes, key }) => (indexedAfterLoad ? [...indexes, key] : [])),
    ]);
  });
}

async function buildRows(database: Database, fill: (db: Queryable, projection: Projection) => Promise<void>): Promise<Rows> {
  const rows: Rows = {};
  for (const projection of allProjections)
    await database.transaction({ noTimeout: true }, async (db) => {
      const { name, schema, tables, cleanUp } = projection;
      await db.query({ text: `drop schema if exists ${schema} cascade; create schema ${schema}` });
      await fill(db, projection);
      while (await cleanUp?.step(db, schema));
      for (const table of tables)
        rows[`${name}.${table.name}`] = await db.query({ text: `select * from ${schema}.${table.name} whole order by whole` });
    });
  return rows;
}

/** Lists the rows that only one side has. */
export function differingRows(original: Rows, redacted: Rows): string[] {
  const [before, after] = [linesOf(original), linesOf(redacted)];
  return [
    ...[...before].filter((line) => !after.has(line)).map((line) => `missing: ${line}`),
    ...[...after].filter((line) => !before.has(line)).map((line) => `added: ${line}`),
  ];
}

const linesOf = (tables: Rows) =>
  new Set(Object.entries(tables).flatMap(([table, rows]) => rows.map((row) => `${table} ${JSON.stringify(row)}`)));

/** Decisions are pure, so actors with equal states decide every later command in the same way. */
export function actorStates(commits: readonly RecordedCommit[]): unknown {
  const states = new Map<UserId, UserState>();
  for (const { stream, events } of commits) {
    const user = streamOwner(stream);
    if (user === undefined) continue;
    for (const event of events) states.set(user, decider.evolve(states.get(user) ?? decider.initial(user), event as UserEvent));
  }
  // An empty set is equivalent to one that was never created.
  const unpack = (_: string, value: unknown) => (value instanceof IdSet ? Buffer.from(value.packed()).toString('hex') || undefined : value);
  return JSON.parse(JSON.stringify([...states.values()].map(decisiveState), unpack));
}

/** A deleted account accepts only the commands of moderators, which read these fields. */
function decisiveState(state: UserState): Partial<UserState> {
  const { registered, standing, moderated, posts, deletedPosts, messages, deletedMessages } = state;
  return standing === 'deleted' ? { registered, standing, moderated, posts, deletedPosts, messages, deletedMessages } : state;
}
