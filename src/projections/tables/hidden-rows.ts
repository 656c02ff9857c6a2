import type { DomainEvent, EventType } from '../../events/event-types.ts';
import type { Table, TableShape } from './table.ts';
import { type Count, collectCounts, countingSql } from './count-sql.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import type { SchemaName } from '../projection.ts';
import { type Write, plainArray } from '../postgres/database.ts';
import { inSchema, initialCounters } from './table-sql.ts';

// Hiding is a deletion that can be undone. While a subject, such as a post, is hidden, its rows of the table `NAME` wait in `hidden_NAME`, and
// count nowhere. A table with `keepsRemovedIn` marks them as removed instead. No query therefore needs a condition, or skips over such rows.
//
// Event handlers never see the difference. A batch first brings back the rows of the subjects that it concerns, then applies its events, and
// finally hides the rows of those subjects that are still listed. A replay hides all of them at its end, which gives the same tables.

export interface Hiding {
  /** The name of the table that lists the hidden subjects, with the columns `id` and `place`. */
  readonly list: string;
  changesList(event: DomainEvent): boolean;
  subjectOf(event: DomainEvent): string | undefined;
}

export function hiddenTableOf(table: Table): TableShape | undefined {
  const { hiding, keepsRemovedIn, key, columns } = table;
  if (hiding === undefined || keepsRemovedIn !== undefined) return undefined;
  const name = `hidden_${table.name}`;
  const indexed = [hiding.by, ...(hiding.indexed ?? [])].filter((column) => column !== key[0]);
  return {
    name,
    columns: Object.fromEntries(storedColumns(table).map((column) => [column, columns[column]!])),
    key,
    indexes: Object.fromEntries(indexed.map((column) => [`${name}_by_${column}`, `(${column})`])),
  };
}

/** The statements that move rows. Rows return in the order of `tables`, and leave in the reverse order, so that counters stay right. */
export class HiddenRows {
  readonly #hiding: Hiding;
  readonly #tables: readonly Table[];
  readonly #counts: readonly Count[];
  readonly #otherWriters: ReadonlySet<EventType>;

  constructor(tables: readonly Table[], hiding: Hiding) {
    this.#hiding = hiding;
    this.#tables = tables.filter((table) => table.hiding);
    this.#counts = collectCounts(tables);
    this.#otherWriters = new Set(tables.flatMap((table) => table.hiding?.alsoWrittenBy ?? []));
  }

  /** Surrounds the statements of a batch. Most batches need nothing more. */
  around(schema: SchemaName, commits: readonly RecordedCommit[], statements: Write[]): Write[] {
    const hiding = this.#hiding;
    const events = commits.flatMap((commit) =>
      commit.events.filter((event) => hiding.changesList(event) || this.#otherWriters.has(event.type)),
    );
    if (events.length === 0) return statements;
    const affected = this.#tables.flatMap((table) => {
      const ids = events
        .filter((event) => hiding.changesList(event) || table.hiding!.alsoWrittenBy?.includes(event.type))
        .flatMap((event) => hiding.subjectOf(event) ?? []);
      return ids.length === 0 ? [] : { table, ids };
    });
    return [
      ...affected.map(({ table, ids }) => this.#statement(schema, 'unhide', table, ids)),
      ...statements,
      ...affected.toReversed().map(({ table, ids }) => this.#statement(schema, 'hide', table, ids)),
    ];
  }

  /** Brings the subjects' rows back without an event, and takes them off the list. */
  release(schema: SchemaName, ids: readonly string[]): Write[] {
    return [
      ...this.#tables.map((table) => this.#statement(schema, 'unhide', table, ids)),
      { text: `delete from ${schema}.${this.#hiding.list} where id = any($1::uuid[])`, values: [plainArray(ids)] },
    ];
  }

  /** For the end of a replay, before it counts. */
  afterLoad(): string[] {
    const { list } = this.#hiding;
    return this.#tables.map((table) => hideSql(table, list, `in (select id from schema.${list})`, []));
  }

  #statement(schema: SchemaName, verb: 'hide' | 'unhide', table: Table, ids: readonly string[]): Write {
    const { list } = this.#hiding;
    const isListed = `= any(array(select id from schema.${list} where id = any($1::uuid[])))`;
    const sql = (verb === 'hide' ? hideSql : unhideSql)(table, list, isListed, this.#counts);
    return { name: `${schema} ${verb} ${table.name}`, text: inSchema(sql, schema), values: [plainArray(ids)] };
  }
}

function hideSql(table: Table, list: string, isListed: string, counts: readonly Count[]): string {
  const { name, keepsRemovedIn: ended } = table;
  const { by, where = 'true' } = table.hiding!;
  const isHidden = `${by} ${isListed} and ${where}`;
  const place = hiddenAtSql(table, list);
  if (ended !== undefined)
    return `update schema.${name} set ${ended} = ${place} where ${isHidden} and ${ended} is null and place < ${place}`;
  const copy = `insert into schema.hidden_${name} select ${storedColumns(table).join(', ')} from schema.${name} where ${isHidden}`;
  return countingSql(`delete from schema.${name} where ${isHidden}`, table, counts, '-', `moved as (${copy} on conflict do nothing)`);
}

function unhideSql(table: Table, list: string, isListed: string, counts: readonly Count[]): string {
  const { name, keepsRemovedIn: ended } = table;
  const isHidden = `${table.hiding!.by} ${isListed}`;
  if (ended !== undefined)
    return `update schema.${name} set ${ended} = null where ${isHidden} and (${ended} = ${hiddenAtSql(table, list)}) is true`;
  const columns = storedColumns(table);
  const { counted, amounts } = initialCounters(table, counts);
  const insert = `insert into schema.${name} (${[...columns, ...counted].join(', ')})
    select ${[...columns, ...amounts].join(', ')} from moved new on conflict do nothing`;
  return countingSql(insert, table, counts, '+', `moved as (delete from schema.hidden_${name} where ${isHidden} returning *)`);
}

const hiddenAtSql = ({ name, hiding }: Table, list: string): string =>
  `(select list.place from schema.${list} list where list.id = ${name}.${hiding!.by})`;

const storedColumns = ({ columns }: Table): string[] => Object.keys(columns).filter((column) => columns[column] !== 'count');
