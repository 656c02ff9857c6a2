import { limits } from '../../../../../config/limits.ts';
import type { UserId } from '../../../../../events/ids.ts';
import { viewerOf } from '../../../../../gateway/context.ts';
import type { Queryable } from '../../../../../projections/postgres/database.ts';
import type { Context } from '../../../../model/context.ts';
import type { Backfill } from '../../../../model/ports/fediverse.ts';
import { live } from '../../../../model/sql/live-schema.ts';
import type { BackfillKind, OutboxStep, Plan } from './plan.ts';

export interface Subject {
  readonly kind: BackfillKind;
  /** The id of the post or the user. */
  readonly subject: string;
  /** The user, or the post's author. */
  readonly userId: UserId;
}

/** Identifies the next round of a backfill. */
export interface RoundKey {
  readonly id: string;
  readonly round: number;
}

interface RoundResult {
  readonly found: number;
  readonly requests: number;
  /** The time until the next round. */
  readonly waitMs: number;
}

export interface BackfillState extends Backfill, RoundKey {
  readonly isFresh: boolean;
  readonly older: OutboxStep | null;
}

const table = 'starling.federation_backfills';
const isRunning = 'coalesce(running_until > now(), false)';
const shown = `id, ${isRunning} as running, found`;
/** A backfill whose task was lost, or whose server does not respond, counts as finished after this time. */
const runningUntil = "now() + interval '2 minutes'";
const uuidPattern = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/;

export async function getBackfill(context: Context, id: string): Promise<Backfill | null> {
  viewerOf(context);
  if (!uuidPattern.test(id)) return null;
  return (
    (await context.services.database.query<Backfill>({ text: `select ${shown} from ${table} where id = $1`, values: [id] }))[0] ?? null
  );
}

export async function getHomeBackfill(context: Context): Promise<Backfill | null> {
  const [db, viewer] = [context.services.database, viewerOf(context)];
  const text = `select ${shown} from ${table} where running_until > now() and kind = 'profile'
    and exists (select from ${live}.follows where follower = $1 and followee = subject) limit 1`;
  return (await db.query<Backfill>({ name: 'home-backfill', text, values: [viewer] }))[0] ?? null;
}

export async function findState(db: Queryable, { kind, subject }: Subject): Promise<BackfillState | undefined> {
  const text = `select ${shown}, round, fresh_until > now() as "isFresh", plan -> 'older' as older from ${table} where kind = $1 and subject = $2`;
  return (await db.query<BackfillState>({ name: 'backfill-state', text, values: [kind, subject] }))[0];
}

/** Gives a backfill a new plan. Returns undefined if it has changed since `seen` was read, which means that another gateway was faster. */
export async function claim(
  db: Queryable,
  { kind, subject, userId }: Subject,
  plan: Plan,
  seen: BackfillState | undefined,
): Promise<RoundKey | undefined> {
  const freshMs = kind === 'account' ? limits.remoteProfileRefreshMs : limits.backfillIntervalMs;
  const [key] = await db.query<RoundKey>({
    text: `insert into ${table} as old (kind, subject, user_id, plan, running_until, fresh_until, expires_at)
      values ($1, $2, $3, $4, ${runningUntil}, now() + interval '${freshMs} ms', now() + interval '2 days')
      on conflict (kind, subject) do update set round = old.round + 1, plan = $4, found = 0, running_until = excluded.running_until,
        fresh_until = greatest(old.fresh_until, excluded.fresh_until), expires_at = excluded.expires_at
      where old.round = $5 returning id, round`,
    values: [kind, subject, userId, JSON.stringify(plan), seen?.round ?? -1],
  });
  return key;
}

export async function loadRound(db: Queryable, { id, round }: RoundKey): Promise<(Subject & { readonly plan: Plan }) | undefined> {
  const text = `select kind, subject, user_id as "userId", plan from ${table} where id = $1 and round = $2`;
  return (await db.query<Subject & { plan: Plan }>({ text, values: [id, round] }))[0];
}

/** Returns false if the round is no longer the current one. Each request postpones the next backfill, so a long thread is fetched less often. */
export async function saveRound(
  db: Queryable,
  { id, round }: RoundKey,
  plan: Plan,
  { found, requests, waitMs }: RoundResult,
): Promise<boolean> {
  const text = `update ${table} set round = round + 1, plan = $3, found = found + $4, running_until = case when $5 then ${runningUntil} + $7::float8 * interval '1 ms' end,
      fresh_until = fresh_until + case when kind = 'thread' then $6 * interval '1 ms' else '0' end
    where id = $1 and round = $2 returning 1`;
  const values = [id, round, JSON.stringify(plan), found, plan.steps.length > 0, requests * limits.backfillIntervalPerRequestMs, waitMs];
  return (await db.query({ text, values })).length > 0;
}
