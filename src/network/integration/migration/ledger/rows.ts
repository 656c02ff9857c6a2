import { plainArray } from '../../../../projections/postgres/database.ts';
import { identityOf, versionOf } from '../rows/identity.ts';
import type { MigrationRow } from '../rows/types.ts';
import { keyOf, type LedgerServices } from './keys.ts';

/** What is known of the rows about one thing. */
export interface RowEntry {
  readonly key: string;
  /** The time of the newest row in milliseconds since the epoch, or 0 if it had none. Null if no row has been accepted. */
  readonly version: number | null;
  readonly isDeleted: boolean;
  /** Set for a channel that must get no posts, because its row was rejected. */
  readonly isHeld: boolean;
}

type Identity = Parameters<typeof identityOf>[0];

export const rowKeyOf = (services: LedgerServices, row: Identity): string => keyOf(services, 'row', identityOf(row));

/** Returns an entry for every row. */
export async function findRowEntries<Row extends Identity>(services: LedgerServices, rows: readonly Row[]): Promise<Map<Row, RowEntry>> {
  if (rows.length === 0) return new Map();
  const keys = rows.map((row) => rowKeyOf(services, row));
  const found = await services.database.query<RowEntry>({
    text: `select found.* from unnest($1::text[]) as wanted (key), lateral (
      select key, version::float8, is_deleted as "isDeleted", is_held as "isHeld" from starling.migrated_rows where key = wanted.key limit 1) found`,
    values: [plainArray(keys)],
  });
  const byKey = new Map(found.map((entry) => [entry.key, entry]));
  return new Map(keys.map((key, index) => [rows[index]!, byKey.get(key) ?? { key, version: null, isDeleted: false, isHeld: false }]));
}

export async function findEntriesById(
  services: LedgerServices,
  type: 'user' | 'channel',
  ids: readonly string[],
): Promise<Map<string, RowEntry>> {
  const entries = await findRowEntries(
    services,
    ids.map((id) => ({ type, id })),
  );
  return new Map([...entries].map(([{ id }, entry]) => [id, entry]));
}

/** The rows must be about different things, and `entries` must have them. */
export async function recordRows(
  { database }: LedgerServices,
  rows: readonly MigrationRow[],
  entries: ReadonlyMap<MigrationRow, RowEntry>,
): Promise<void> {
  const changed = rows.flatMap((row) => {
    // The date of something with an id says nothing about its version, and a product may correct it.
    const next = { version: ('id' in row ? row.updatedAt : versionOf(row)) ?? 0, isDeleted: row.deleted === true };
    const { key, version, isDeleted } = entries.get(row)!;
    return version === null || next.version > version || next.isDeleted !== isDeleted ? { key, ...next } : [];
  });
  if (changed.length === 0) return;
  // The order keeps concurrent requests from deadlocking.
  await database.query({
    text: `insert into starling.migrated_rows as entry select *, false from unnest($1::text[], $2::bigint[], $3::boolean[]) order by 1
      on conflict (key) do update set version = greatest(entry.version, excluded.version), is_deleted = excluded.is_deleted`,
    values: (['key', 'version', 'isDeleted'] as const).map((name) => plainArray(changed.map((entry) => entry[name]))),
  });
}

/** `isHeld` is by the channel's external id. */
export async function recordHeldChannels(services: LedgerServices, isHeld: ReadonlyMap<string, boolean>): Promise<void> {
  if (isHeld.size === 0) return;
  await services.database.query({
    text: `insert into starling.migrated_rows select key, null, false, is_held from unnest($1::text[], $2::boolean[]) as given (key, is_held)
      order by key on conflict (key) do update set is_held = excluded.is_held`,
    values: [[...isHeld.keys()].map((id) => rowKeyOf(services, { type: 'channel', id })), plainArray([...isHeld.values()])],
  });
}
