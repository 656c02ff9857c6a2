import { plainArray } from '../../../../projections/postgres/database.ts';
import { identityOf, isDeletion, versionOf } from '../rows/identity.ts';
import type { InvalidRows } from '../rows/invalid-rows.ts';
import type { Common, MigrationRow, PostRow } from '../rows/types.ts';
import { keyOf, type KeySecrets, type LedgerServices } from './keys.ts';
import { isHeld } from '../holds/store.ts';

/** What is known of the rows about one thing. */
export interface RowEntry {
  readonly key: string;
  /** The `versionOf` the newest row, or 0 if it had none. Null if no row has been recorded. */
  readonly version: number | null;
  readonly isDeleted: boolean;
  /** Set for a channel that must get no posts, because its row was rejected, and for access that must stay ended: see `EndedAccess`. */
  readonly isHeld: boolean;
  /**
   * The newest row of a post has made it public or unlisted, so it does not follow the audience of its author or its parent. Null in the
   * entries of release 0.6.0.
   */
  readonly statesAudience: boolean | null;
}

type Identity = Parameters<typeof identityOf>[0];

export const rowKeyOf = (secrets: KeySecrets, row: Identity): string => keyOf(secrets, 'row', identityOf(row));

/** Returns an entry for every row. */
export async function findRowEntries<Row extends Identity>(services: LedgerServices, rows: readonly Row[]): Promise<Map<Row, RowEntry>> {
  if (rows.length === 0) return new Map();
  const keys = rows.map((row) => rowKeyOf(services, row));
  const found = await services.database.query<RowEntry>({
    text: `select wanted.key, version::float8, is_deleted is true as "isDeleted", states_audience as "statesAudience",
        ${isHeld('row', 'wanted.key')} as "isHeld"
      from unnest($1::text[]) as wanted (key) left join lateral (select * from starling.migrated_rows where key = wanted.key limit 1) found on true`,
    values: [plainArray(keys)],
  });
  const byKey = new Map(found.map((entry) => [entry.key, entry]));
  return new Map(keys.map((key, index) => [rows[index]!, byKey.get(key)!]));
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
  if (version === null || row.permanent) return false;
  if (isDeletion(row)) return (row.updatedAt ?? Infinity) < version;
  // The row that ended it or began it again may have had no time of its own, so only a later row undoes that.
  const isReversal = isDeleted !== (row.deleted === true) && !('id' in row);
  return (versionOf(row) ?? Infinity) < version + Number(isReversal);
}

export async function findOutdatedRows<Row extends MigrationRow>(services: LedgerServices, rows: readonly Row[]): Promise<Set<Row>> {
  const entries = await findRowEntries(services, rows);
  return new Set(rows.filter((row) => isOutdated(row, entries.get(row)!)));
}

/** The rows must be about different things, and `entries` must have them. */
export async function recordRows<Row extends Omit<Common, 'line'> & Partial<Pick<PostRow, 'visibility'>>>(
  { database, clock }: LedgerServices,
  rows: readonly Row[],
  entries: ReadonlyMap<Row, RowEntry>,
): Promise<void> {
  const changed = rows.flatMap((row) => {
    const { key, version, isDeleted, statesAudience } = entries.get(row)!;
    // The date of something with an id says nothing about its version, and a product may correct it.
    const next = {
      version: ('id' in row ? row.updatedAt : versionOf(row)) ?? 0,
      isDeleted: row.deleted === true,
      statesAudience: row.visibility ? row.visibility !== 'FOLLOWERS' : statesAudience === true && row.deleted === true,
    };
    const isSame =
      version !== null && next.version <= version && next.isDeleted === isDeleted && next.statesAudience === (statesAudience ?? false);
    return isSame ? [] : { key, ...next };
  });
  if (changed.length === 0) return;
  const columns = (['key', 'version', 'isDeleted', 'statesAudience'] as const).map((name) =>
    plainArray(changed.map((entry) => entry[name])),
  );
  // The order keeps concurrent requests from deadlocking.
  await database.query({
    text: `insert into starling.migrated_rows as entry (key, version, is_deleted, states_audience, is_held, recorded_at)
      select *, false, $5::bigint from unnest($1::text[], $2::bigint[], $3::boolean[], $4::boolean[]) order by 1
      on conflict (key) do update set version = greatest(entry.version, excluded.version), is_deleted = excluded.is_deleted,
        states_audience = excluded.states_audience,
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
