import type { UserId } from '../../events/ids.ts';
import { positionParameter, type Position } from '../../events/position.ts';
import { DatabaseUnavailable, type Database } from '../../projections/postgres/database.ts';
import { isUnwritable } from '../../projections/postgres/failures.ts';
import type { AppGrant, SessionOptions, SessionSummary, Session } from './sessions.ts';

export interface FoundSession extends Session {
  /** The approximate time of last use, in epoch milliseconds. */
  readonly usedAt: number;
}

type Columns = { token_hash: Buffer; app: AppGrant | null; used_at: string };
type FoundColumns = Columns & { user_id: UserId; expires_at: string; place: string | null; scopes: string[] | null };

/** The precision of a session's last-used time. Higher precision would need more writes. */
export const lastUsedResolutionMs = 3_600_000;

/** Queries on `starling.sessions`. The table stores only token hashes, which also serve as session ids. */
export function createSessionTable(database: Database, isRevoked = 'false') {
  const selectSessions = `select token_hash, user_id, expires_at, place, app, scopes, coalesce(last_used_at, created_at) as used_at
    from starling.sessions where token_hash = any($1::bytea[]) and not ${isRevoked}`;
  // A lookup waits neither for a row that is being changed or deleted, nor for the disk. The setting lasts for its own transaction.
  const useSessions = `with found as (${selectSessions}), used as (
      update starling.sessions set last_used_at = $2 where token_hash = any(array(
        select token_hash from starling.sessions where token_hash = any(array(
          select token_hash from found where expires_at > $2 and $2 - used_at > ${lastUsedResolutionMs})) for no key update skip locked))
      returning token_hash, set_config('synchronous_commit', 'off', true))
    select token_hash, user_id, expires_at, place, app, scopes,
      case when token_hash in (select token_hash from used) then $2 else used_at end as used_at from found`;

  return {
    async insert(
      { sessionId, userId, expiresAt }: Session,
      createdAt: number,
      { place, device, app, scopes }: SessionOptions,
    ): Promise<void> {
      await database.query({
        name: 'open-session',
        text: 'insert into starling.sessions (token_hash, user_id, created_at, expires_at, place, device, app, scopes) values ($1, $2, $3, $4, $5, $6, $7, $8)',
        values: [
          toTokenHash(sessionId),
          userId,
          createdAt,
          expiresAt,
          place ?? null,
          device ?? null,
          app ? JSON.stringify(app) : null,
          scopes ? JSON.stringify(scopes) : null,
        ],
      });
    },

    /** Returns one result per id, in order, with null for ended sessions. The same statement records their use at `now`, if that is due. */
    async find(sessionIds: readonly string[], now: number): Promise<(FoundSession | null)[]> {
      const hashes = sessionIds.map((sessionId) => toTokenHash(sessionId));
      const rows = await database
        .query<FoundColumns>({ name: 'find-session', text: useSessions, values: [hashes, now] })
        .catch((cause: unknown) => {
          if (cause instanceof DatabaseUnavailable && !isUnwritable(cause)) throw cause;
          // Users can still read while the database rejects writes, for example because its disk is full.
          return database.query<FoundColumns>({ name: 'read-session', text: selectSessions, values: [hashes] });
        });
      const found = new Map(rows.map((row) => [row.token_hash.toString('base64url'), row]));
      return sessionIds.map((sessionId) => {
        const row = found.get(sessionId);
        if (row === undefined) return null;
        const times = { expiresAt: Number(row.expires_at), usedAt: Number(row.used_at) };
        return {
          userId: row.user_id,
          sessionId,
          place: row.place ?? undefined,
          app: row.app ?? undefined,
          scopes: row.scopes ?? undefined,
          ...times,
        };
      });
    },

    async list(userId: UserId, now: number): Promise<SessionSummary[]> {
      const rows = await database.query<Columns & { device: string | null; created_at: string }>({
        name: 'list-sessions',
        text: `select token_hash, device, app, created_at, coalesce(last_used_at, created_at) as used_at from starling.sessions
          where user_id = $1 and expires_at > $2 and not ${isRevoked} order by used_at desc, token_hash`,
        values: [userId, now],
      });
      return rows.map((row) => ({
        sessionId: row.token_hash.toString('base64url'),
        device: row.device,
        app: row.app ?? undefined,
        createdAt: Number(row.created_at),
        lastUsedAt: Number(row.used_at),
      }));
    },

    /** Deletes the session and notifies all gateways in one statement. Returns its user, if it existed. */
    async end(sessionId: string): Promise<UserId | undefined> {
      const { channel, payload } = endedMessage(sessionId);
      const [ended] = await database.query<{ user_id: UserId | null }>({
        name: 'end-session',
        text: `with ended as (delete from starling.sessions where token_hash = $1 returning user_id)
          select (select user_id from ended), pg_notify($2, $3)`,
        values: [toTokenHash(sessionId), channel, payload],
      });
      return ended!.user_id ?? undefined;
    },

    /** Returns the ids of the deleted sessions. */
    async endAll(userId: UserId, before: Position, exceptId: string | undefined): Promise<readonly string[]> {
      return database.transaction({}, async (db) => {
        const ended = await db.query<{ token_hash: Buffer }>({
          name: 'end-sessions',
          text: `delete from starling.sessions where user_id = $1 and token_hash is distinct from $2 and coalesce(place, 0) < $3
            returning token_hash`,
          values: [userId, exceptId === undefined ? null : toTokenHash(exceptId), positionParameter(before)],
        });
        const ids = ended.map((row) => row.token_hash.toString('base64url'));
        const notifications = ids.map((id) => endedMessage(id));
        await db.query({
          name: 'tell-ended-sessions',
          text: 'select pg_notify(channel, payload) from unnest($1::text[], $2::text[]) as news (channel, payload)',
          values: [notifications.map(({ channel }) => channel), notifications.map(({ payload }) => payload)],
        });
        return ids;
      });
    },

    /** Returns the given sessions that have not ended. */
    async existing(sessionIds: readonly string[]): Promise<ReadonlySet<string>> {
      const rows = await database.query<{ token_hash: Buffer }>({
        name: 'check-sessions',
        text: `select token_hash from starling.sessions where token_hash = any($1::bytea[]) and not ${isRevoked}`,
        values: [sessionIds.map((sessionId) => toTokenHash(sessionId))],
      });
      return new Set(rows.map((row) => row.token_hash.toString('base64url')));
    },

    /** `before` is in epoch milliseconds. */
    async deleteExpired(before: number): Promise<void> {
      await database.query({ text: 'delete from starling.sessions where expires_at <= $1', values: [before] });
    },

    /** Deletes expired sessions that had at most the given lifetime. */
    async deleteShortLived(now: number, lifetimeMs: number): Promise<void> {
      await database.query({
        text: 'delete from starling.sessions where expires_at <= $1 and expires_at - created_at <= $2',
        values: [now, lifetimeMs],
      });
    },

    /**
     * Assigns the current log position to sessions created by the first release, which recorded none. Only later events can then revoke
     * them. A read model that is still being built has an earlier position, at which the user may not even exist.
     */
    async backfillPositions(before: number): Promise<void> {
      await database.query({
        text: `update starling.sessions set place = built.place
          from (select max(place) as place from starling.checkpoints where not is_building and projection !~ '_(shadow|old)$') built
          where sessions.place is null and created_at < $1 and built.place is not null`,
        values: [before],
      });
    },
  };
}

function toTokenHash(sessionId: string): Buffer {
  return Buffer.from(sessionId, 'base64url');
}

export const invalidationChannel = 'starling_sessions';

function endedMessage(sessionId: string): { readonly channel: string; readonly payload: string } {
  return { channel: invalidationChannel, payload: `ended ${sessionId}` };
}
