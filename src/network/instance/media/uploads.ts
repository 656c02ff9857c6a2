import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { Encoded } from '../../../media/image.ts';
import { plainArray, type Database, type Queryable } from '../../../projections/postgres/database.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import type { Image, Purpose } from '../../model/values/image.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';

/**
 * One row for each image that may have stored files. Uploads are not events, because they affect no other user. Leases use PostgreSQL's
 * clock, since node clocks may differ.
 */
export const uploadsTable: StateTableSql = {
  name: 'uploads',
  schema: 'starling',
  sql: `
  create table if not exists starling.uploads (
    id text collate "C" primary key,
    owner uuid not null,
    purpose text not null,
    -- 'new', 'claimed' once a command may refer to it, or 'going' while its files are deleted.
    state text not null,
    -- Null while the sweeper knows it to be in use.
    lease_ends timestamptz,
    -- As JSON; null in recreated rows until rebuild-uploads.ts completes them.
    picture text,
    files text,
    -- The total size of both variants.
    bytes integer
  );
  create index if not exists uploads_leased on starling.uploads (owner) where lease_ends is not null;
  -- A row for each restore. The sweeper pauses for a week, in case the wrong backup was restored.
  create table if not exists starling.sweeper_rests (until timestamptz not null default now() + interval '7 days')`,
};

/** The table has no key, and PostgreSQL refuses to delete from a published table that has no replica identity. */
export const sweeperRestsIdentity: StateTableSql = {
  name: 'replica identity of sweeper rests',
  schema: 'starling',
  sql: 'alter table starling.sweeper_rests replica identity full',
};

/** SQL for the expiry time of a lease that starts now. */
export const newLease = `now() + interval '${limits.uploadLeaseMs} milliseconds'`;
/** SQL condition on an `uploads` row: the image has been used at least once. */
export const wasUsed = `exists (select from ${live}.picture_uses where picture_uses.id = uploads.id)`;

/** SQL condition on a row of `picture_uses`: the use is current, or will be again if its post is restored. */
export const isLastingUse = (use: string): string =>
  `(${use}.ended is null or exists (select from ${live}.hidden_post_ids hidden where (hidden.id, hidden.place) = (${use}.shown_by, ${use}.ended)))`;

/** SQL that recreates lost rows for the images whose row in `picture_uses` meets the condition. */
export const insertMissingUploads = (condition: string): string => `insert into starling.uploads (id, owner, purpose, state)
  select id, owner, case when purpose in ('message', 'scheduled') then 'post' else purpose end, 'claimed' from ${live}.picture_uses
  where ${condition} and not exists (select from starling.uploads where uploads.id = picture_uses.id) order by id on conflict do nothing`;

/**
 * `signed` requires a signed URL. So does `claimed`, but a post with the image may be about to reach the read model. `redraft` allows only
 * the owner.
 */
export type Access = 'public' | 'signed' | 'claimed' | 'redraft' | 'none';

export interface Upload {
  readonly picture: Image;
  /** Whether a post, direct message or profile currently uses the image. */
  readonly isShown: boolean;
  readonly wasShown: boolean;
}

export type Uploads = ReturnType<typeof createUploads>;

export function createUploads(database: Database) {
  const query = <Row extends object>(name: string, text: string, ...values: unknown[]) => database.query<Row>({ name, text, values });

  return {
    /** Returns false if the owner would then store more than `storedBytesMax`. Without `image`, the upload cannot be found or claimed yet. */
    async add(
      id: string,
      owner: UserId,
      purpose: Purpose,
      files: Encoded['files'],
      image: Image | undefined,
      storedBytesMax: number | null,
    ): Promise<boolean> {
      // The lock on the owner's total orders concurrent uploads, on any gateway.
      const insert = `with counted as (
          insert into starling.storage_use select $2::uuid, $6::integer where ($6 > $7::bigint) is not true
          on conflict (owner) do update set bytes = storage_use.bytes + $6 where (storage_use.bytes + $6 > $7) is not true returning 1)
        insert into starling.uploads select $1, $2, $3, 'new', ${newLease}, $4, $5, $6 from counted returning 1`;
      const [picture, bytes] = [image ? JSON.stringify(image) : null, files.original.bytes + files.small.bytes];
      return (await query('add-upload', insert, id, owner, purpose, picture, JSON.stringify(files), bytes, storedBytesMax)).length > 0;
    },

    /** Marks the upload for deletion by the sweeper. */
    async discard(id: string): Promise<void> {
      await query('give-up-upload', `update starling.uploads set state = 'going' where id = $1`, id);
    },

    async findByPrefix(owner: UserId, idPrefix: string): Promise<Upload | undefined> {
      const select = `select picture::json, ${wasUsed} as "wasShown",
          exists (select from ${live}.picture_uses uses where uses.id = uploads.id and ended is null) as "isShown"
        from starling.uploads where id between $1 and $1 || 'g' and owner = $2 and state <> 'going' and picture is not null`;
      return (await query<Upload>('upload-at', select, idPrefix, owner))[0];
    },

    async saveCaption(owner: UserId, image: Image): Promise<void> {
      const update = 'update starling.uploads set picture = $3 where id = $1 and owner = $2';
      await query('describe-upload', update, image.id, owner, JSON.stringify(image));
    },

    /** Marks the upload for deletion. Returns false if it has been claimed. */
    async discardUnclaimed(owner: UserId, id: string): Promise<boolean> {
      const update = `update starling.uploads set state = 'going' where id = $1 and owner = $2 and state = 'new' returning id`;
      return (await query('discard-upload', update, id, owner)).length > 0;
    },

    async measureUnused(owner: UserId): Promise<{ readonly count: number; readonly bytes: number }> {
      const select = `select count(*)::float8, coalesce(sum(bytes), 0)::float8 as bytes from starling.uploads
        where owner = $1 and lease_ends > now() and state <> 'going' and not ${wasUsed}`;
      return (await query<{ count: number; bytes: number }>('unused-uploads', select, owner))[0]!;
    },

    /**
     * Renews the lease before a command refers to the upload, so that the sweeper skips it. Returns undefined if it is deleted or belongs
     * to another user.
     */
    async claim(owner: UserId, id: string): Promise<{ readonly purpose: Purpose; readonly picture: Image } | undefined> {
      const renew = `update starling.uploads set state = 'claimed', lease_ends = ${newLease}
        where id = $1 and owner = $2 and state <> 'going' and picture is not null returning purpose, picture`;
      const [found] = await query<{ purpose: Purpose; picture: string }>('claim-upload', renew, id, owner);
      return found && { purpose: found.purpose, picture: JSON.parse(found.picture) as Image };
    },

    async isInRemovedPost(id: string): Promise<boolean> {
      const select = `select from ${live}.picture_uses join ${live}.post_removals on post_id = shown_by where id = $1`;
      return (await query('image-of-removed-post', select, id)).length > 0;
    },

    /** Returns one result per id, in order. Once an image has been used, only the read model determines access. */
    async accessTo(ids: readonly string[]): Promise<Access[]> {
      const select = `select coalesce(
          (select case when ${isInactive('uses.owner')} then 'none' when ended is not null then 'redraft' when open then 'public' else 'signed' end
            from ${live}.picture_uses uses where uses.id = wanted.id order by ended is null desc, open desc limit 1),
          (select case state when 'new' then 'signed' when 'claimed' then 'claimed' end
            from starling.uploads where uploads.id = wanted.id and not ${isInactive('uploads.owner')}),
          'none') as access
        from unnest($1::text[]) with ordinality as wanted (id, number) order by number`;
      return (await query<{ access: Access }>('picture-access', select, plainArray(ids))).map(({ access }) => access);
    },
  };
}

/** Call it once the files are deleted. Returns the number of deleted rows. */
export async function deleteUploadRow(db: Queryable, id: string): Promise<number> {
  const text = `with deleted as (delete from starling.uploads where id = $1 returning owner, bytes),
      counted as (update starling.storage_use total set bytes = total.bytes - deleted.bytes from deleted
        where total.owner = deleted.owner and deleted.bytes is not null)
    select from deleted`;
  return (await db.query({ text, values: [id] })).length;
}

export async function pauseSweeper(db: Queryable): Promise<void> {
  await db.query({ text: 'insert into starling.sweeper_rests default values' });
}

interface UploadRow {
  readonly id: string;
  readonly state: 'new' | 'claimed' | 'going';
  readonly files: Encoded['files'] | null;
  /** The whole row. */
  readonly json: string;
}

/** All rows, page by page. */
export async function* readUploads(db: Queryable): AsyncIterable<readonly UploadRow[]> {
  const text = 'select id, state, files::json, to_jsonb(uploads)::text as json from starling.uploads where id > $1 order by id limit 500';
  for (let after = ''; ;) {
    const rows = await db.query<UploadRow>({ text, values: [after] });
    if (rows.length === 0) return;
    yield rows;
    after = rows.at(-1)!.id;
  }
}
