import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { MediaError } from '../../../media/image.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';

// `storage_use` has the total size of each user's rows in `uploads`, and changes in the statement that inserts or deletes such a row.
//
// Deleted files stay in the store for a day, or longer as evidence. Users must neither wait for that nor learn of it, so the size of their
// latest deletions is subtracted. At most one quota is subtracted, so that nobody can store more than twice their quota.

export const storageUseTable: StateTableSql = {
  name: 'storage use',
  schema: 'starling',
  sql: `
  create table if not exists starling.storage_use (owner uuid primary key, bytes bigint not null);
  create index if not exists uploads_going on starling.uploads (owner) where state = 'going'`,
};

/** SQL condition on an `uploads` row that has been used: it no longer is. */
const isDeleted = `not exists (select from ${live}.picture_uses uses where uses.id = uploads.id and ended is null)`;

/** Without `quotaMb`, storage is counted but not limited. */
export function createQuota(database: Database, quotaMb: number | undefined) {
  const bytesMax = quotaMb === undefined ? null : quotaMb * 1e6;
  const exceeded = () => new MediaError('media-quota-exceeded', serverMessage('error.storageQuotaExceeded', { max: quotaMb ?? 0 }));

  async function measure(owner: UserId): Promise<{ readonly stored: number; readonly deleted: number }> {
    const [row] = await database.query<{ stored: number; deleted: number }>({
      name: 'storage-use',
      text: `select coalesce((select bytes from starling.storage_use where owner = $1), 0)::float8 as stored,
          least(coalesce(sum(bytes), 0), $2::bigint)::float8 as deleted
        from (
          select id, bytes from starling.uploads where owner = $1 and state = 'going'
          union
          select id, bytes from starling.uploads where owner = $1 and ${isDeleted} and id = any(array(
            select id from ${live}.picture_uses where owner = $1 and ended is not null order by ended desc limit ${limits.storageDeletionsMax}))
        ) deleted`,
      values: [owner, bytesMax],
    });
    return row!;
  }

  const usedBy = (owner: UserId): Promise<number> => measure(owner).then(({ stored, deleted }) => Math.max(0, stored - deleted));

  /** @throws {MediaError} */
  async function requireRoom(owner: UserId, bytes: number): Promise<void> {
    if (bytesMax !== null && (await usedBy(owner)) + bytes > bytesMax) throw exceeded();
  }

  return {
    bytesMax,
    exceeded,
    usedBy,
    requireRoom,

    /** The highest total that the user may have in `storage_use`, or null for no limit. */
    storedBytesMax: async (owner: UserId): Promise<number | null> => (bytesMax === null ? null : bytesMax + (await measure(owner)).deleted),

    /**
     * The file of a deleted post counts again when it is reused.
     * @throws {MediaError}
     */
    async requireRoomToReuse(owner: UserId, id: string): Promise<void> {
      if (bytesMax === null) return;
      const [deleted] = await database.query<{ bytes: number }>({
        text: `select bytes from starling.uploads
          where id = $1 and owner = $2 and exists (select from ${live}.picture_uses where id = $1) and ${isDeleted}`,
        values: [id, owner],
      });
      if (deleted) await requireRoom(owner, deleted.bytes);
    },
  };
}

/** Corrects the totals after a restore, the loss of the database, or an upgrade from a release that did not keep them. */
export function recountStorage(database: Database): Promise<void> {
  return database.transaction({ noTimeout: true }, async (db) => {
    // Adding the difference within one snapshot preserves concurrent uploads, but two recounts would add it twice.
    await db.query({ text: `select pg_advisory_xact_lock(hashtext('starling.storage_use'))` });
    await db.query({
      text: `insert into starling.storage_use
      select owner, sum(bytes) from (select owner, bytes from starling.uploads union all select owner, -bytes from starling.storage_use) sizes
      group by owner having sum(bytes) <> 0
      on conflict (owner) do update set bytes = storage_use.bytes + excluded.bytes`,
    });
    await db.query({ text: 'delete from starling.storage_use where bytes = 0' });
  });
}
