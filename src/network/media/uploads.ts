import type { UserId } from '../../events/ids.ts';
import { limits } from '../../limits.ts';
import type { Encoded } from '../../media/picture.ts';
import { plainArray } from '../../projections/postgres/array-literals.ts';
import type { Database } from '../../projections/postgres/database.ts';
import { whenMade } from '../../projections/postgres/made-tables.ts';
import { isAway } from '../blocks/hidden.ts';
import type { Picture, Purpose } from './picture.ts';

/**
 * A row for each picture that may have files. It is kept beside the sessions: an upload is nothing that happened to anybody else.
 * Leases go by the clock of PostgreSQL, since those of nodes may differ.
 */
export const uploadsTable = `
  create table if not exists starling.uploads (
    id text collate "C" primary key,
    owner uuid not null,
    purpose text not null,
    -- 'new', 'claimed' once a command may have named it, or 'going' while its files are deleted.
    state text not null,
    -- Null while the sweeper knows it to be in use.
    lease_ends timestamptz,
    -- As JSON; null in rows that were made again after the table was lost.
    picture text,
    files text
  );
  create index if not exists uploads_leased on starling.uploads (owner) where lease_ends is not null`;

/** SQL of the end of a lease that begins now. */
export const newLease = `now() + interval '${limits.uploadLeaseMs} milliseconds'`;
/** SQL over a row of `uploads`: has a post or a profile ever shown it? */
export const wasUsed = 'exists (select from network4.picture_uses where picture_uses.id = uploads.id)';

/** Who gets the files: everybody, or who has a signed link. `claimed`: the same, but a post with it may be on its way to the read model. */
export type Access = 'public' | 'signed' | 'claimed' | 'none';

export type Uploads = ReturnType<typeof createUploads>;

export function createUploads(database: Database) {
  // Two that make a table at the same time would collide.
  const make = `do $$ begin if to_regclass('starling.uploads') is null then
    perform pg_advisory_xact_lock(hashtext('starling.uploads')); ${uploadsTable}; end if; end $$`;
  const withTable = whenMade(() => database.query({ text: make }));
  const query = <Row extends object>(name: string, text: string, ...values: unknown[]) =>
    withTable(() => database.query<Row>({ name, text, values }));

  return {
    withTable,

    async add(owner: UserId, purpose: Purpose, picture: Picture, files: Encoded['files']): Promise<void> {
      const insert = `insert into starling.uploads values ($1, $2, $3, 'new', ${newLease}, $4, $5)`;
      await query('add-upload', insert, picture.id, owner, purpose, JSON.stringify(picture), JSON.stringify(files));
    },

    /** Leaves it to the sweeper. */
    async giveUp(id: string): Promise<void> {
      await query('give-up-upload', `update starling.uploads set state = 'going' where id = $1`, id);
    },

    async countUnused(owner: UserId): Promise<number> {
      const count = `select count(*) from starling.uploads where owner = $1 and lease_ends > now() and state <> 'going' and not ${wasUsed}`;
      return Number((await query<{ count: string }>('unused-uploads', count, owner))[0]!.count);
    },

    /** Before a command names it: renews the lease, so that the sweeper spares it. Undefined if it has gone, or is somebody else's. */
    async claim(owner: UserId, id: string): Promise<{ readonly purpose: Purpose; readonly picture: Picture } | undefined> {
      const renew = `update starling.uploads set state = 'claimed', lease_ends = ${newLease}
        where id = $1 and owner = $2 and state <> 'going' and picture is not null returning purpose, picture`;
      const [found] = await query<{ purpose: Purpose; picture: string }>('claim-upload', renew, id, owner);
      return found && { purpose: found.purpose, picture: JSON.parse(found.picture) as Picture };
    },

    /** In the order asked for. Once a picture was used, the read model alone decides. */
    async accessTo(ids: readonly string[]): Promise<Access[]> {
      const select = `select coalesce(
          (select case when ended is not null or ${isAway('uses.owner')} then 'none' when open then 'public' else 'signed' end
            from network4.picture_uses uses where uses.id = wanted.id order by ended is null desc, open desc limit 1),
          (select case state when 'new' then 'signed' when 'claimed' then 'claimed' end
            from starling.uploads where uploads.id = wanted.id and not ${isAway('uploads.owner')}),
          'none') as access
        from unnest($1::text[]) with ordinality as wanted (id, number) order by number`;
      return (await query<{ access: Access }>('picture-access', select, plainArray(ids))).map(({ access }) => access);
    },
  };
}
