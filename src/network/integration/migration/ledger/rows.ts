import { plainArray } from '../../../../projections/postgres/database.ts';
import { identityOf, isFinal, versionOf } from '../rows/identity.ts';
import type { InvalidRows } from '../rows/invalid-rows.ts';
import type { Common, MigrationRow } from '../rows/types.ts';
import { keyOf, type KeySecrets, type LedgerServices } from './keys.ts';

/** What is known of the rows about one thing. */
export interface RowEntry {
  readonly key: string;
  /** The `versionOf` the newest row, or 0 if it had none. Null if no row has been recorded. */
  readonly version: number | null;
  readonly isDeleted: boolean;
  /** Set for a channel that must get no posts, because its row was rejected, and for access that must stay ended: see `EndedAccess`. */
  readonly isHeld: boolean;
}

type Identity = Parameters<typeof identityOf>[0];

export const rowKeyOf = (secrets: KeySecrets, row: Identity): string => keyOf(secrets, 'row', identityOf(row));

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

export function isOutdated(row: MigrationRow, { version, isDeleted }: RowEntry): boolean {
  if (version === null || isFinal(row)) return false;
  // The row that ended it or began it again may have had no time of its own, so only a later row undoes that.
  const isReversal = isDeleted !== (row.deleted === true) && !('id' in row);
  return (versionOf(row) ?? Infinity) < version + Number(isReversal);
}

export async function findOutdatedRows<Row extends MigrationRow>(services: LedgerServices, rows: readonly Row[]): Promise<Set<Row>> {
  const entries = await findRowEntries(services, rows);
  return new Set(rows.filter((row) => isOutdated(row, entries.get(row)!)));
}

/** The rows must be about different things, and `entries` must have them. */
export async function recordRows<Row extends Omit<Common, 'line'>>(
  { database, clock }: LedgerServices,
  rows: readonly Row[],
  entries: ReadonlyMap<Row, RowEntry>,
): Promise<void> {
  const changed = rows.flatMap((row) => {
    const { key, version, isDeleted } = entries.get(row)!;
    // The date of something with an id says nothing about its version, and a product may correct it.
    const next = { version: ('id' in row ? row.updatedAt : versionOf(row)) ?? 0, isDeleted: row.deleted === true };
    return version === null || next.version > version || next.isDeleted !== isDeleted ? { key, ...next } : [];
  });
  if (changed.length === 0) return;
  const columns = (['key', 'version', 'isDeleted'] as const).map((name) => plainArray(changed.map((entry) => entry[name])));
  // The order keeps concurrent requests from deadlocking.
  await database.query({
    text: `insert into starling.migrated_rows as entry select *, false, $4::bigint from unnest($1::text[], $2::bigint[], $3::boolean[]) order by 1
      on conflict (key) do update set version = greatest(entry.version, excluded.version), is_deleted = excluded.is_deleted,
        recorded_at = case when entry.is_deleted and excluded.is_deleted then entry.recorded_at else excluded.recorded_at end`,
    values: [...columns, Math.floor(clock.now())],
  });
}

/** Keeps an older row from standing in for an invalid one, which would release the posts that are held back. */
export async function recordInvalidRows(services: LedgerServices, invalid: InvalidRows): Promise<void> {
  const rows = (['user', 'channel'] as const).flatMap((type) =>
    [...invalid[type]].map(([id, updatedAt]) => ({ type, id, updatedAt, createdAt: undefined })),
  );
  // An invalid row does not take back a deletion.
  const entries = new Map(
    [...(await findRowEntries(services, rows))].map(([row, entry]) => [
      { ...row, ...(entry.isDeleted && { deleted: true as const }) },
      entry,
    ]),
  );
  await recordRows(services, [...entries.keys()], entries);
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
