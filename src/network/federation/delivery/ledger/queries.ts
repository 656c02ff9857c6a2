import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { heart } from '../../../../text/emoji.ts';
import { shortHash } from '../../stores/actors/commands.ts';
import { sharedLookup } from '../../server/shared-lookup.ts';

// The ledger remembers activities that can be undone, and every Undo and Delete. Activities arrive twice and in any order, and an Undo may name
// nothing but an id.

/** A relation between a user and a post or another user. */
export interface Subject {
  readonly userId: UserId;
  readonly kind: string;
  readonly target: string;
}

export interface ActivityRef {
  readonly actorUri: string;
  readonly uri: string;
  /** Only for a Like that is not a heart. */
  readonly emoji?: string | undefined;
}

const ledger = 'starling.federation_ledger';
const ofSubject = 'user_id = $1 and kind = $2 and target = $3';
const activityExpiry = "case when $2 not in ('Follow', 'Block') then now() + interval '1 year' end";
/** Longer than any sender retries. */
const retractionExpiry = "now() + interval '14 days'";

const keyOf = ({ actorUri, uri }: ActivityRef): string[] => [shortHash(actorUri), shortHash(uri)];
const valuesOf = ({ userId, kind, target }: Subject): string[] => [userId, kind, target];

/**
 * Returns false if the activity has been applied before. snac2 and Hollo reuse ids, so a later `published` makes it a new activity. Without dates
 * to compare, it is new if its first copy has arrived and was undone: a late duplicate does less harm than a lost block.
 */
export async function recordActivity(db: Queryable, activity: ActivityRef, subject: Subject, published?: number): Promise<boolean> {
  const isNewer = 'coalesce(excluded.published > old.published, old.is_applied and old.undone_by is not null)';
  const [row] = await db.query<{ is_applied: boolean }>({
    name: 'record-activity',
    text: `insert into ${ledger} as old (user_id, kind, target, actor, activity, uri, published, emoji, expires_at)
      values ($1, $2, $3, $4, $5, $6, $7, $8, ${activityExpiry})
      on conflict (actor, activity) do update set user_id = $1, kind = $2, target = $3, published = greatest(old.published, $7),
        is_applied = old.is_applied and not ${isNewer}, undone_by = case when not ${isNewer} then old.undone_by end,
        received_at = case when ${isNewer} then now() else old.received_at end, emoji = case when ${isNewer} then $8 else old.emoji end,
        uri = case when ${isNewer} then $6 else old.uri end, expires_at = case when ${isNewer} then excluded.expires_at else old.expires_at end
      returning is_applied`,
    values: [...valuesOf(subject), ...keyOf(activity), activity.uri, published ?? null, activity.emoji ?? null],
  });
  return !row!.is_applied;
}

/** Records a local user's activity, which takes the place of any other about its subject, even of one that had replaced it. */
export async function replaceActivity(db: Queryable, activity: ActivityRef, subject: Subject): Promise<void> {
  const earlier = await findActivityUri(db, subject);
  if (earlier !== undefined && earlier !== activity.uri) await retractAll(db, subject, activity.uri);
  await db.query({
    name: 'replace-activity',
    text: `insert into ${ledger} as old (user_id, kind, target, actor, activity, uri, emoji, expires_at)
      values ($1, $2, $3, $4, $5, $6, $7, ${activityExpiry})
      on conflict (actor, activity) do update set uri = $6, undone_by = null, expires_at = excluded.expires_at where old.undone_by is not null`,
    values: [...valuesOf(subject), ...keyOf(activity), activity.uri, activity.emoji ?? null],
  });
}

export async function markApplied(db: Queryable, activity: ActivityRef): Promise<void> {
  await db.query({
    name: 'apply-activity',
    text: `update ${ledger} set is_applied = true where actor = $1 and activity = $2`,
    values: keyOf(activity),
  });
}

export interface Retracted {
  readonly kind: string | null;
  readonly target: string | null;
  /** When the activity first arrived. Both times are text, which keeps PostgreSQL's microseconds. */
  readonly receivedAt: string;
  /** When this retraction first arrived. */
  readonly undoneAt: string;
}

/** Records that an activity was undone or an object deleted, even if it has not arrived. A version that is newer than `published` stays. */
export async function recordRetraction(
  db: Queryable,
  activity: ActivityRef,
  by: string,
  published?: number,
): Promise<Retracted | undefined> {
  const [row] = await db.query<Retracted>({
    name: 'record-retraction',
    text: `insert into ${ledger} as old (actor, activity, undone_by, undone_at, published, expires_at)
      values ($1, $2, $3, now(), $4, ${retractionExpiry})
      on conflict (actor, activity) do update set undone_by = $3, uri = null, expires_at = excluded.expires_at,
        undone_at = case when old.undone_by = $3 then old.undone_at else now() end,
        published = case when old.target is null then greatest(old.published, $4) else old.published end
      where (old.published > $4) is not true
      returning kind, target, received_at::text as "receivedAt", undone_at::text as "undoneAt"`,
    values: [...keyOf(activity), by, published ?? null],
  });
  return row;
}

interface Cutoff {
  readonly published?: number | undefined;
  readonly receivedAt?: string;
}

/** Retracts all activities about a subject, except those published or received after `until`. With a cutoff this is a guess, so they keep their `uri`. */
export async function retractAll(db: Queryable, subject: Subject, by: string, until: Cutoff = {}): Promise<void> {
  await db.query({
    text: `update ${ledger} set undone_by = $4, undone_at = now(), uri = case when $6::timestamptz is not null then uri end, expires_at = ${retractionExpiry}
      where ${ofSubject} and undone_by is null and (published > $5 or received_at > $6) is not true`,
    values: [...valuesOf(subject), by, until.published ?? null, until.receivedAt ?? null],
  });
}

/** Takes back the guesses of `retractAll` for each Undo whose own activity has arrived after all. Returns whether there were any. */
export async function restoreMistaken(db: Queryable, subject: Subject): Promise<boolean> {
  const text = `update ${ledger} set undone_by = null, expires_at = ${activityExpiry}
    where ${ofSubject} and uri is not null and undone_by in (select undone_by from ${ledger} where ${ofSubject} and uri is null) returning 1`;
  return (await db.query({ name: 'restore-activities', text, values: valuesOf(subject) })).length > 0;
}

/** Keeps the ids of a relation that has ended only for as long as a retry of its Undo may need them. */
export async function expireAll(db: Queryable, subject: Subject): Promise<void> {
  const text = `update ${ledger} set expires_at = least(expires_at, ${retractionExpiry}) where ${ofSubject}`;
  await db.query({ text, values: valuesOf(subject) });
}

/** What a suspended account undoes is applied only when the suspension ends, which can take longer than a retraction is usually kept. */
export async function prolongRetractions(db: Queryable, subject: Subject): Promise<void> {
  const text = `update ${ledger} set expires_at = now() + interval '1 year' where ${ofSubject} and undone_by is not null`;
  await db.query({ text, values: valuesOf(subject) });
}

export async function isAbout(db: Queryable, activity: ActivityRef, subject: Subject): Promise<boolean> {
  const text = `select from ${ledger} where ${ofSubject} and actor = $4 and activity = $5`;
  return (await db.query({ text, values: [...valuesOf(subject), ...keyOf(activity)] })).length > 0;
}

const findRetraction = sharedLookup(
  'is-retracted',
  ['actor', 'activity'],
  `select from ${ledger} where actor = asked.actor and activity = asked.activity and undone_by is not null`,
);

export async function isRetracted(db: Queryable, { actorUri, uri }: ActivityRef): Promise<boolean> {
  return (await findRetraction(db, { actor: shortHash(actorUri), activity: shortHash(uri) })) !== undefined;
}

/** A user's blocks, and the relations that they have recently ended. */
export function listRestrictions(db: Queryable, userId: UserId, kind: string): Promise<readonly (Subject & { readonly isOn: boolean })[]> {
  const text = `select user_id as "userId", kind, target, bool_or(undone_by is null) as "isOn" from ${ledger} where user_id = $1 and kind = $2
    group by 1, 2, 3 having kind = 'Block' or every(undone_by is not null)`;
  return db.query({ text, values: [userId, kind] });
}

/** The id of the latest activity about a subject that has not been undone. */
export async function findActivityUri(db: Queryable, subject: Subject): Promise<string | undefined> {
  const text = `select uri from ${ledger} where ${ofSubject} and undone_by is null order by received_at desc limit 1`;
  return (await db.query<{ uri: string }>({ name: 'find-activity', text, values: valuesOf(subject) }))[0]?.uri;
}

/** The emoji of the latest Like that has not been undone. Undefined if there is none, or if the ledger has nothing but hearts for the subject. */
export async function findLikeEmoji(db: Queryable, subject: Subject): Promise<string | undefined> {
  const text = `select coalesce(emoji, '${heart}') as emoji from ${ledger} where ${ofSubject} and undone_by is null
    and exists (select from ${ledger} where ${ofSubject} and emoji is not null) order by received_at desc limit 1`;
  return (await db.query<{ emoji: string }>({ name: 'find-like-emoji', text, values: valuesOf(subject) }))[0]?.emoji;
}

/** Stands in for a lost entry of a remote user. Its key is no activity's, and it leaves alone what has arrived since the loss. */
export async function rememberRelation(db: Queryable, { actorUri, uri }: ActivityRef, subject: Subject, isOn: boolean): Promise<void> {
  const key = keyOf({ actorUri, uri: `lost ${subject.kind} ${subject.target}` });
  await db.query(
    isOn
      ? {
          text: `insert into ${ledger} (user_id, kind, target, actor, activity, uri, is_applied, received_at)
            select $1::uuid, $2::text, $3::text, $4, $5, $6, true, 'epoch' where not exists (select from ${ledger} where ${ofSubject})`,
          values: [...valuesOf(subject), ...key, uri],
        }
      : { text: `delete from ${ledger} where actor = $1 and activity = $2`, values: key },
  );
}
