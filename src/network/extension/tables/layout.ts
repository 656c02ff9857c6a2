import type { Table } from '../../../../bin/extension.d.ts';
import type { TableSql } from '../../../projections/projection.ts';

// Each table that an extension declares is a view, which hides some rows of the stored table `_all_NAME`. Suspending an account or
// removing a post therefore changes one row. The schema has its own copy of the few facts that it needs about posts and accounts, because the
// core tables are at a different position, and a replay replaces them. Declared names start with a letter, so they cannot collide.

/** Increment this whenever Starling changes these tables or their meaning. Every extension's tables are then rebuilt. */
export const layoutVersion = 3;

export type Tables = Readonly<Record<string, Table>>;

/** Why an account's rows are hidden. A `deleted` entry lasts until they have been removed. */
export type HiddenReason = 'private' | 'limited' | 'suspended' | 'deleted';

export const storedName = (table: string): string => `_all_${table}`;

/** Declared names have been validated, but can be reserved words. */
export const quote = (name: string): string => `"${name}"`;

/** A stored table whose rows are deleted with their source. */
export interface DerivedTable {
  readonly name: string;
  readonly hasPosts: boolean;
  readonly hasRecords: boolean;
}

export function derivedTables(tables: Tables): DerivedTable[] {
  return [
    ...Object.entries(tables).map(([name, { from }]) => ({
      name: storedName(name),
      hasPosts: from === 'posts',
      hasRecords: from !== 'posts',
    })),
    { name: '_skipped', hasPosts: true, hasRecords: true },
  ];
}

/** `_author_id` and `_channel_id` are those of the post in `post_id`. */
const sourceColumns =
  'id uuid not null, user_id uuid not null, post_id uuid, created_at timestamptz not null, _author_id uuid, _channel_id uuid';

export function layOutTables(tables: Tables): TableSql[] {
  return [
    // A swap locks the first table, so it is one that no view reads.
    defineTable(
      '_posts',
      'id uuid, user_id uuid not null, created_at timestamptz not null, is_public boolean not null, channel_id uuid',
      'id',
      ['user_id'],
    ),
    defineTable('_hidden_accounts', 'user_id uuid, reason text', 'user_id, reason', ['reason']),
    defineTable('_removed_posts', 'id uuid, user_id uuid not null', 'id', ['user_id']),
    defineTable('_skipped', `${sourceColumns}, table_name text, reason text not null`, 'id, table_name', [
      'user_id',
      'post_id',
      '_author_id',
    ]),
    ...Object.entries(tables).map(([name, table]) => layOutDeclared(name, table)),
  ];
}

function layOutDeclared(name: string, { from, columns, indexes = [], includeNonPublic, includeChannels }: Table): TableSql {
  const owners = from === 'posts' ? ['user_id'] : ['user_id', '_author_id'];
  const builtInIndexes = [...owners, 'post_id'].filter((column) => !indexes.some(([first]) => first === column));
  const definitions = [sourceColumns, ...Object.entries(columns).map(([column, type]) => `${quote(column)} ${type}`)];
  const stored = defineTable(storedName(name), definitions.join(', '), 'id', [
    ...builtInIndexes,
    ...indexes.map((index) => index.map(quote).join(', ')),
  ]);
  const isShown = (owner: string) => `not exists (select from schema._hidden_accounts hidden
    where hidden.user_id = stored.${owner} ${includeNonPublic ? `and hidden.reason in ('suspended', 'deleted')` : ''})`;
  const view = `create view schema.${quote(name)} as
    select ${['id', 'user_id', 'post_id', 'created_at', ...Object.keys(columns)].map(quote).join(', ')}
    from schema.${stored.name} stored where ${[...owners, ...(includeChannels ? ['_channel_id'] : [])].map(isShown).join(' and ')}
      and not exists (select from schema._removed_posts removed where removed.id = stored.post_id)`;
  return { ...stored, create: `${stored.create}; ${view}` };
}

function defineTable(name: string, columns: string, key: string, indexes: readonly string[]): TableSql {
  return {
    name,
    create: `create table schema.${name} (${columns})`,
    indexes: indexes.map((on, number) => `create index _index${number}${name} on schema.${name} (${on})`),
    key: `alter table schema.${name} add constraint _key${name} primary key (${key})`,
  };
}
