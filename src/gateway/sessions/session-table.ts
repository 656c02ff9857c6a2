import type { UserId } from '../../events/ids.ts';
import { positionParameter, type Position } from '../../events/position.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { AppGrant, SessionOptions, SessionSummary, Session } from './sessions.ts';

export interface FoundSession extends Session {
  /** The approximate time of last use, in epoch milliseconds. */
  readonly usedAt: number;
}

type Columns = { token_hash: Buffer; app: AppGrant | null; used_at: string };

/** Queries on `starling.sessions`. The table stores only token hashes, which also serve as session ids. */
export function createSessionTable(database: Database, isRevoked = 'false') {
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

    /** Returns one result per id, in order, with null for ended sessions. */
    async find(sessionIds: readonly string[]): Promise<(FoundSession | null)[]> {
      const rows = await database.query<Columns & { user_id: UserId; expires_at: string; place: string | null; scopes: string[] | null }>({
        name: 'find-session',
        text: `select token_hash, user_id, expires_at, place, app, scopes, coalesce(last_used_at, created_at) as used_at from starling.sessions
          where token_hash = any($1::bytea[]) and not ${isRevoked}`,
        values: [sessionIds.map((sessionId) => toTokenHash(sessionId))],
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

    async touch(sessionId: string, at: number): Promise<void> {
      // The setting lasts for the statement's own transaction, which saves two round trips.
      await database.query({
        name: 'use-session',
        text: `update starling.sessions set last_used_at = $2 where token_hash = $1 returning set_config('synchronous_commit', 'off', true)`,
        values: [toTokenHash(sessionId), at],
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

    /** Deletes the session and notifies all gateways in one statement. */
    async end(sessionId: string): Promise<void> {
      const { channel, payload } = endedMessage(sessionId);
      await database.query({
        name: 'end-session',
        text: 'with ended as (delete from starling.sessions where token_hash = $1) select pg_notify($2, $3)',
        values: [toTokenHash(sessionId), channel, payload],
      });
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
