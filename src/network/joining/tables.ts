import type { Clock } from '../../clock.ts';
import type { Logger } from '../../logger.ts';
import type { KeptTables } from '../../projections/migrate.ts';
import type { Database } from '../../projections/postgres/database.ts';

/** Times are milliseconds since the epoch. A row counts until `expires_at`. */
export const joiningTables: KeptTables = {
  name: 'invitations and applications',
  schema: 'starling',
  sql: `
    create table if not exists starling.invitations (
      code text primary key,
      note text not null,
      uses_max integer not null,
      -- Not a count: who tries again after a lost answer keeps the same place.
      used_by uuid[] not null default '{}',
      created_at bigint not null,
      expires_at bigint not null
    );
    create table if not exists starling.applications (
      handle text primary key,
      id text not null unique,
      name text not null,
      reason text not null,
      -- Where to write, and in which language; null without an address.
      mailbox jsonb,
      -- What opens the account.
      command jsonb not null,
      -- waiting, refused, or approved while the account is being opened.
      state text not null,
      -- When this handle was last refused.
      refused_at bigint,
      created_at bigint not null,
      expires_at bigint not null
    )`,
};

const sweepEveryMs = 3_600_000;

/** What applicants wrote does not stay for longer than they were told. Returns what stops it. */
export function sweepJoining({ database, clock, logger }: { database: Database; clock: Clock; logger: Logger }): () => Promise<void> {
  const stopping = new AbortController();
  const text = `with ended as (delete from starling.invitations where expires_at <= $1)
    delete from starling.applications where expires_at <= $1`;
  async function run(): Promise<void> {
    while (!stopping.signal.aborted) {
      await database
        .query({ text, values: [clock.now()] })
        .catch((error: unknown) => logger.warn({ err: error }, 'old invitations and applications could not be deleted'));
      await clock.sleep(sweepEveryMs, stopping.signal);
    }
  }
  const running = run();
  return () => {
    stopping.abort();
    return running;
  };
}
