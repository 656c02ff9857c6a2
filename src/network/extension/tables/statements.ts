import type { Table } from '../../../../bin/extension.d.ts';
import { plainArray, type Write } from '../../../projections/postgres/database.ts';
import type { Changes } from './changes.ts';
import { derivedTables, quote, storedName, type Tables } from './layout.ts';
import { mapRows, type Skipped } from './map-rows.ts';

/** Returns the statements that apply a group of changes, with the `schema.` placeholder. */
export function* statementsFor(tables: Tables, changes: Changes, onSkipped: (table: string, skipped: Skipped) => void): Generator<Write> {
  const derived = derivedTables(tables);
  yield* insertPosts(changes);
  for (const { name, hasPosts } of derived) if (hasPosts) yield* deleteRows(name, 'id', changes.editedPosts);
  for (const [name, table] of Object.entries(tables)) {
    const { rows, skipped } = mapRows(table, changes);
    yield* insertRows(storedName(name), table, rows);
    const reasons = skipped.map(({ source, reason }) => JSON.stringify({ ...source, table_name: name, reason }));
    yield* insertRows('_skipped', { ...table, columns: { table_name: 'text', reason: 'text' } }, reasons);
    for (const each of skipped) onSkipped(name, each);
  }
  yield* narrowPosts(tables, changes);
  for (const { name, hasRecords } of derived) {
    yield* deleteRows(name, 'post_id', changes.deletedPosts);
    if (hasRecords) yield* deleteRows(name, 'id', changes.deletedRecords);
  }
  yield* updateRemovedPosts(changes);
  for (const name of ['_posts', '_removed_posts']) yield* deleteRows(name, 'id', changes.deletedPosts);
  yield* updateHiddenAccounts(changes);
}

function* insertPosts({ newPosts }: Changes): Generator<Write> {
  if (newPosts.length === 0) return;
  yield {
    text: `insert into schema._posts
      select * from json_to_recordset($1) as new (id uuid, user_id uuid, created_at timestamptz, is_public boolean, channel_id uuid) on conflict do nothing`,
    values: [JSON.stringify(newPosts)],
  };
}

/** A record can be written just after its post was deleted, and then gets no row. */
function* insertRows(name: string, { columns, includeNonPublic, includeChannels }: Table, rows: readonly string[]): Generator<Write> {
  if (rows.length === 0) return;
  const values = Object.keys(columns).map((column) => `, new.${quote(column)}`);
  const types = Object.entries(columns).map(([column, type]) => `, ${quote(column)} ${type}`);
  // `offset 0` forces one index lookup per row. A join that was planned while `_posts` was small would keep scanning all of it.
  yield {
    text: `insert into schema.${name}
      select new.id, new.user_id, new.post_id, coalesce(new.created_at, post.created_at), post.user_id, post.channel_id ${values.join('')}
      from json_to_recordset($1) as new (id uuid, user_id uuid, post_id uuid, created_at timestamptz ${types.join('')})
        left join lateral (select * from schema._posts where _posts.id = new.post_id offset 0) post on true
      where new.post_id is null or (${includeNonPublic ? 'post.id is not null' : 'post.is_public'} and (${includeChannels === true} or post.channel_id is null))
      on conflict do nothing`,
    values: [`[${rows.join()}]`],
  };
}

function* deleteRows(name: string, column: string, ids: ReadonlySet<string>): Generator<Write> {
  if (ids.size > 0) yield { text: `delete from schema.${name} where ${column} = any($1::uuid[])`, values: [plainArray([...ids])] };
}

function* narrowPosts(tables: Tables, { narrowedPosts }: Changes): Generator<Write> {
  if (narrowedPosts.size === 0) return;
  const ids = plainArray([...narrowedPosts]);
  const names = Object.keys(tables).filter((name) => !tables[name]!.includeNonPublic);
  yield { text: 'update schema._posts set is_public = false where id = any($1::uuid[])', values: [ids] };
  yield {
    text: 'delete from schema._skipped where post_id = any($1::uuid[]) and table_name = any($2::text[])',
    values: [ids, plainArray(names)],
  };
  for (const name of names) yield* deleteRows(storedName(name), 'post_id', narrowedPosts);
}

function* updateHiddenAccounts({ accounts }: Changes): Generator<Write> {
  if (accounts.size === 0) return;
  yield {
    text: `with new as (select * from json_to_recordset($1) as new (user_id uuid, reason text, applies boolean)),
        ended as (delete from schema._hidden_accounts where (user_id, reason) in (select user_id, reason from new where not applies))
      insert into schema._hidden_accounts select user_id, reason from new where applies on conflict do nothing`,
    values: [JSON.stringify([...accounts.values()])],
  };
}

function* updateRemovedPosts({ removals }: Changes): Generator<Write> {
  if (removals.size === 0) return;
  yield {
    text: `with new as (select * from json_to_recordset($1) as new (id uuid, user_id uuid, applies boolean)),
        ended as (delete from schema._removed_posts where id = any(array(select id from new where not applies)))
      insert into schema._removed_posts select id, user_id from new where applies on conflict do nothing`,
    values: [JSON.stringify([...removals.values()])],
  };
}
