import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { Feature } from '../../src/network/model/feature.ts';
import type { StateTable } from '../../src/network/model/declarations/state-table.ts';
import { readModelTable } from '../../src/network/model/declarations/table.ts';
import { commonErrors } from '../../src/network/model/user-errors.ts';
import { features } from '../../src/network/registry.ts';
import type { Table } from '../../src/projections/tables/table.ts';
import { inWriteOrder } from '../../src/projections/tables/write-order.ts';
import { stateTables } from '../../src/network/state-tables.ts';

const network = new URL('../../src/network/', import.meta.url);
const read = (path: string) => readFileSync(new URL(path, network), 'utf8');
const testFiles = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.test.ts'));
const concerns = features.flatMap(({ commands = [] }) => commands);
const tables = features.flatMap((feature) => feature.tables ?? []);

describe('features', () => {
  // The area `extension` is a single feature.
  const folders = readdirSync(network, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /^(?:extension|(?!model|visibility|extension)[\w-]+\/[\w-]+)$/.test(path),
  );

  // Federation is one adapter, whose tests follow activities across its folders. Only the folders that declare something are registered.
  const isFederation = (folder: string) => folder.startsWith('federation/');
  const declaresSomething = (folder: string) =>
    readdirSync(new URL(folder, network)).some((file) => /^(?:feature|events|commands|tables?|resolvers|export)\.ts$/.test(file));

  it.for(folders.filter((folder) => !isFederation(folder) || declaresSomething(folder)))(
    '%s is registered, with its resolvers, export and jobs',
    (folder) => {
      expect(read('features.ts')).toContain(`./${folder}/feature.ts`);
      for (const file of ['resolvers.ts', 'export.ts', 'jobs.ts'].filter((name) => existsSync(new URL(`${folder}/${name}`, network))))
        expect(read(`${folder}/feature.ts`)).toContain(`import('./${file}')`);
    },
  );

  it.for(folders.filter((folder) => folder.startsWith('messaging/')))('%s hides its events from operators', (folder) => {
    const declaration = read(`${folder}/feature.ts`);
    expect(declaration.includes('hidesEvents: true')).toBe(declaration.includes(' events: '));
  });

  it.for(folders)('%s has tests under its name', (folder) => {
    const has = (file: string) => existsSync(new URL(`${folder}/${file}`, network));
    const own = testFiles.filter((path) => path.includes(folder.split('/').at(isFederation(folder) ? 0 : -1)!));
    if (has('commands.ts')) expect(own).toContain(`${folder}/commands.test.ts`);
    expect(own.filter((path) => !path.endsWith('/commands.test.ts'))).not.toEqual([]);
  });

  it.for(
    Object.entries({
      events: features.flatMap(({ events = {} }) => Object.keys(events)),
      commands: concerns.flatMap(({ commands }) => commands.map(({ type }): string => type)),
      'state fields': concerns.flatMap(({ initial }) => Object.keys(initial)),
      errors: [commonErrors, ...features.map(({ errors = {} }) => errors)].flatMap((errors) => Object.keys(errors)),
      tables: tables.map(({ name }) => name),
      'state tables': stateTables.map(({ name }) => name),
      settings: features.flatMap(({ settings = [] }) => settings).map(({ stream }): string => stream),
      migrations: features.flatMap(({ state }) => state?.migrations ?? []).map(({ name }) => name),
    }),
  )('give their %s unique names', ([, names]) => {
    expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
  });
});

describe('the account deletion policy', () => {
  it.for(tables.filter(({ onAccountDeletion: policy }) => typeof policy === 'string'))('of $name is backed by event handlers', (table) => {
    const expected = table.onAccountDeletion === 'in-batches' ? /^(?:PostDeleted|UserUn\w+)$/ : /^AccountDeleted$/;
    const hooks = features.flatMap((feature) => (feature.tables?.includes(table) && feature.afterBatch) || []);
    const source = tables.find(({ totaledIn }) => totaledIn?.table === table.name) ?? table;
    const handled = [...Object.keys({ ...source.removedBy, ...source.changedBy }), ...hooks.flatMap(({ after }) => after)];
    expect(handled).toContainEqual(expect.stringMatching(expected));
  });

  it('only uses indexed columns', () => {
    const unindexed = tables.flatMap(({ name, key, indexes, uniqueIndexes, onAccountDeletion: policy }) => {
      const leading = [key[0], ...Object.values({ ...indexes, ...uniqueIndexes }).map((on) => /\w+/.exec(on)![0])];
      const columns = typeof policy === 'object' && 'deleteBy' in policy ? policy.deleteBy : [];
      return columns.filter((column) => !leading.includes(column)).map((column) => `${name}.${column}`);
    });
    expect(unindexed).toEqual([]);
  });
});

describe('the order in which tables are written', () => {
  const named = (name: string, rest: Partial<Table> = {}): Table => ({ name, columns: {}, key: [], addedBy: {}, ...rest });

  it('respects the dependencies in unless, completedBy and countedIn', () => {
    const declared = [
      named('d', { unless: ['exists (select from schema.c)'] }),
      named('c', { completedBy: 'select from batch, schema.c, schema.b' }),
      named('b', { countedIn: { 'a.b_count': 'id' } }),
      named('a'),
    ];
    expect(inWriteOrder(declared).map(({ name }) => name)).toEqual(['a', 'b', 'c', 'd']);
  });

  it('reports a dependency cycle and a missing table', () => {
    expect(() => inWriteOrder([named('a', { unless: 'schema.b' }), named('b', { unless: 'schema.a' })])).toThrow('a -> b -> a');
    expect(() => inWriteOrder([named('a', { unless: 'schema.b' })])).toThrow('a depends on b');
  });
});

/** The type checker runs these cases: it fails if leaving out one of the policies stops being an error. */
export function withoutPolicies(): [Feature, StateTable, StateTable, StateTable, Table] {
  return [
    // @ts-expect-error: no `export`
    {},
    // @ts-expect-error: no `backup`
    { name: 'a', description: '', onAccountDeletion: 'keep', expiry: 'never' },
    // @ts-expect-error: no `onAccountDeletion`
    { name: 'a', description: '', backup: 'all', expiry: 'never' },
    // @ts-expect-error: no `onRecovery`
    { name: 'a', description: '', notInLogBecause: '', backup: 'all', onAccountDeletion: 'keep', expiry: 'never', onErasure: 'rewrite' },
    // @ts-expect-error: no `onAccountDeletion`
    readModelTable({ name: 'a', columns: { id: 'uuid' }, key: ['id'], addedBy: {} }),
  ];
}
