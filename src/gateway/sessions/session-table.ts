import type { UserId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import { placeText } from '../../events/position.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { AppGrant, Opening, OwnSession, SignedIn } from './sessions.ts';

export interface FoundSession extends SignedIn {
  /** Milliseconds since the epoch, some time ago at the most. */
  readonly usedAt: number;
}

type Columns = { token_hash: Buffer; app: AppGrant | null; used_at: string };

/** The statements on the table `starling.sessions`. It holds hashes of tokens, which are the ids of sessions. */
export function createSessionTable(database: Database, isRevoked = 'false') {
  return {
    async insert({ sessionId, userId, expiresAt }: SignedIn, createdAt: number, { place, device, app }: Opening): Promise<void> {
      await database.query({
        name: 'open-session',
        text: 'insert into starling.sessions (token_hash, user_id, created_at, expires_at, place, device, app) values ($1, $2, $3, $4, $5, $6, $7)',
        values: [hashOf(sessionId), userId, createdAt, expiresAt, place ?? null, device ?? null, app ? JSON.stringify(app) : null],
      });
    },

    /** In the order of the ids; null for each that has ended. */
    async find(sessionIds: readonly string[]): Promise<(FoundSession | null)[]> {
      const rows = await database.query<Columns & { user_id: UserId; expires_at: string; place: string | null }>({
        name: 'find-session',
        text: `select token_hash, user_id, expires_at, place, app, coalesce(last_used_at, created_at) as used_at from starling.sessions
          where token_hash = any($1::bytea[]) and not ${isRevoked}`,
        values: [sessionIds.map((sessionId) => hashOf(sessionId))],
      });
      const found = new Map(rows.map((row) => [row.token_hash.toString('base64url'), row]));
      return sessionIds.map((sessionId) => {
        const row = found.get(sessionId);
        if (row === undefined) return null;
        const times = { expiresAt: Number(row.expires_at), usedAt: Number(row.used_at) };
        return { userId: row.user_id, sessionId, place: row.place ?? undefined, app: row.app ?? undefined, ...times };
      });
    },

    async used(sessionId: string, at: number): Promise<void> {
      await database.transaction({ synchronousCommit: false }, (session) =>
        session.query({
          name: 'use-session',
          text: 'update starling.sessions set last_used_at = $2 where token_hash = $1',
          values: [hashOf(sessionId), at],
        }),
      );
    },

    async list(userId: UserId, now: number): Promise<OwnSession[]> {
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

    /** Deletes the session and tells all gateways, in one statement. */
    async end(sessionId: string): Promise<void> {
      const { channel, payload } = endedMessage(sessionId);
      await database.query({
        name: 'end-session',
        text: 'with ended as (delete from starling.sessions where token_hash = $1) select pg_notify($2, $3)',
        values: [hashOf(sessionId), channel, payload],
      });
    },

    /** Returns the ids of those that have ended. */
    async endAll(userId: UserId, before: Position, keptId: string | undefined): Promise<readonly string[]> {
      return database.transaction({}, async (session) => {
        const ended = await session.query<{ token_hash: Buffer }>({
          name: 'end-sessions',
          text: `delete from starling.sessions where user_id = $1 and token_hash is distinct from $2 and coalesce(place, 0) < $3
            returning token_hash`,
          values: [userId, keptId === undefined ? null : hashOf(keptId), placeText(before)],
        });
        const ids = ended.map((row) => row.token_hash.toString('base64url'));
        const news = ids.map((id) => endedMessage(id));
        await session.query({
          name: 'tell-ended-sessions',
          text: 'select pg_notify(channel, payload) from unnest($1::text[], $2::text[]) as news (channel, payload)',
          values: [news.map(({ channel }) => channel), news.map(({ payload }) => payload)],
        });
        return ids;
      });
    },

    /** Those of the sessions that have not ended. */
    async existing(sessionIds: readonly string[]): Promise<ReadonlySet<string>> {
      const rows = await database.query<{ token_hash: Buffer }>({
        name: 'check-sessions',
        text: `select token_hash from starling.sessions where token_hash = any($1::bytea[]) and not ${isRevoked}`,
        values: [sessionIds.map((sessionId) => hashOf(sessionId))],
      });
      return new Set(rows.map((row) => row.token_hash.toString('base64url')));
    },

    /** `before`: milliseconds since the epoch. */
    async deleteExpired(before: number): Promise<void> {
      await database.query({ text: 'delete from starling.sessions where expires_at <= $1', values: [before] });
    },

    /** Sessions that a node of the first version has opened are good up to now: only what the log says from here on ends them. */
    async placeOld(before: number): Promise<void> {
      await database.query({
        text: 'update starling.sessions set place = (select max(place) from starling.checkpoints) where place is null and created_at < $1',
        values: [before],
      });
    },
  };
}

function hashOf(sessionId: string): Buffer {
  return Buffer.from(sessionId, 'base64url');
}

export const newsChannel = 'starling_sessions';

/** What to notify in the statement that ends a session. */
function endedMessage(sessionId: string): { readonly channel: string; readonly payload: string } {
  return { channel: newsChannel, payload: `ended ${sessionId}` };
}
