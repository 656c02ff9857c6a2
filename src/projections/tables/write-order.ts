import type { Table } from './table.ts';
import { hiddenTableOf } from './hidden-rows.ts';

/** Sorts tables so that each is written after the tables that it reads or is counted in. Unrelated tables keep their order. */
export function inWriteOrder<Each extends Table>(tables: readonly Each[]): Each[] {
  const sorted = new Set<Each>();
  const add = (table: Each, dependents: readonly string[]): void => {
    if (sorted.has(table)) return;
    const path = [...dependents, table.name];
    if (dependents.includes(table.name)) throw new Error(`these tables depend on each other: ${path.join(' -> ')}`);
    for (const name of dependenciesOf(table)) {
      const dependency = tables.find((other) => other.name === name || hiddenTableOf(other)?.name === name);
      if (dependency === undefined) throw new Error(`the table ${table.name} depends on ${name}, which is not declared`);
      add(dependency, path);
    }
    sorted.add(table);
  };
  for (const table of tables) add(table, []);
  return [...sorted];
}

function dependenciesOf({ name, unless = [], completedBy = '', countedIn = {} }: Table): string[] {
  const read = [unless, completedBy].flat().flatMap((sql) => sql.match(/(?<=\bschema\.)\w+/g) ?? []);
  const counting = Object.keys(countedIn).map((column) => column.split('.')[0]!);
  return [...read, ...counting].filter((other) => other !== name);
}
