import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';

export type ListKind = 'FOLLOWS' | 'BLOCKS' | 'MUTES';
export type FailureReason = 'INVALID' | 'NOT_FOUND' | 'UNREACHABLE' | 'MOVED' | 'NOT_ALLOWED';
export type Outcome = 'DONE' | FailureReason;

export interface NewEntry {
  readonly address: string;
  readonly hideReposts: boolean;
  readonly notify: boolean;
}

export interface Entry extends NewEntry {
  readonly userId: UserId;
  readonly kind: ListKind;
  readonly failures: number;
  /** Changes whenever the entry is postponed. */
  readonly dueAt: string;
  readonly waitMs: number;
}

export interface ListImport {
  readonly pendingCount: number;
  readonly importedCount: number;
  readonly failedCount: number;
  readonly resumesAt: number | null;
  readonly failures: readonly { readonly address: string; readonly reason: FailureReason }[];
}

const entries = 'starling.list_import_entries';
const ofEntry = 'user_id = $1 and kind = $2 and address = $3';
const keyOf = ({ userId, kind, address }: Entry): string[] => [userId, kind, address];
const fromNow = (ms: string): string => `now() + ${ms}::float8 * interval '1 ms'`;

/** Returns false, and adds nothing, if the user would have too many. An entry that has finished waits again. */
export async function addEntries(db: Queryable, userId: UserId, kind: ListKind, added: readonly NewEntry[]): Promise<boolean> {
  const excess = await db.query({
    text: `with added as (select distinct on (address) * from json_to_recordset($3) as added (address text, "hideReposts" boolean, notify boolean)),
      excess as (select kind, address from ${entries} where user_id = $1 union select $2, address from added offset $4 limit 1),
      stored as (insert into ${entries} as old (user_id, kind, address, hide_reposts, notify, expires_at)
        select $1, $2, added.*, ${fromNow('$5')} from added where not exists (select from excess)
        on conflict (user_id, kind, address) do update set outcome = null, failures = 0, due_at = now(), expires_at = excluded.expires_at,
          hide_reposts = excluded.hide_reposts, notify = excluded.notify
        where old.outcome is not null)
      select from excess`,
    values: [userId, kind, JSON.stringify(added), limits.listImportAccountsMax, limits.listImportKeptMs],
  });
  return excess.length === 0;
}

export async function findNextEntry(db: Queryable, userId: UserId): Promise<Entry | undefined> {
  const text = `select user_id as "userId", kind, address, hide_reposts as "hideReposts", notify, failures, due_at::text as "dueAt",
      extract(epoch from due_at - now())::float8 * 1000 as "waitMs"
    from ${entries} where user_id = $1 and outcome is null order by due_at, kind, address limit 1`;
  return (await db.query<Entry>({ text, values: [userId] }))[0];
}

export async function finishEntry(db: Queryable, entry: Entry, outcome: Outcome): Promise<void> {
  await db.query({ text: `update ${entries} set outcome = $4 where ${ofEntry}`, values: [...keyOf(entry), outcome] });
}

export async function retryEntry(db: Queryable, entry: Entry, afterMs: number): Promise<void> {
  const text = `update ${entries} set failures = failures + 1, due_at = ${fromNow('$4')} where ${ofEntry}`;
  await db.query({ text, values: [...keyOf(entry), afterMs] });
}

/** Postpones all waiting entries of the same kind. */
export async function pauseEntries(db: Queryable, { userId, kind }: Entry, forMs: number): Promise<void> {
  const text = `update ${entries} set due_at = greatest(due_at, ${fromNow('$3')}) where user_id = $1 and kind = $2 and outcome is null`;
  await db.query({ text, values: [userId, kind, forMs] });
}

export async function deleteEntries(db: Queryable, userId: UserId): Promise<void> {
  await db.query({ text: `delete from ${entries} where user_id = $1`, values: [userId] });
}

export async function findListImport(db: Queryable, userId: UserId): Promise<ListImport | undefined> {
  const text = `select count(*) filter (where outcome is null)::int as "pendingCount",
      count(*) filter (where outcome = 'DONE')::int as "importedCount", count(*) filter (where outcome <> 'DONE')::int as "failedCount",
      round(extract(epoch from nullif(greatest(min(due_at) filter (where outcome is null), now()), now())) * 1000)::float8 as "resumesAt",
      (select coalesce(json_agg(failed), '[]') from (select address, outcome as reason from ${entries}
        where user_id = $1 and outcome <> 'DONE' order by kind, address limit ${limits.listImportFailuresShownMax}) failed) as failures
    from ${entries} where user_id = $1 having count(*) > 0`;
  return (await db.query<ListImport>({ text, values: [userId] }))[0];
}
