import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import type { Database } from '../../src/projections/postgres/database.ts';
import { startEmbeddedPostgres, type EmbeddedPostgres } from '../../src/projections/postgres/embedded/server.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { parseDatabaseAddress, type DatabaseTarget } from '../../src/config/addresses/database.ts';
import { copyPostgresTemplate } from './postgres-template.ts';

export interface TestPostgres {
  /** An open connection pool to the server's default database. */
  readonly database: Database;
  readonly connection: EmbeddedPostgres['connection'];
  readonly server: EmbeddedPostgres;
  /**
   * Creates an empty database (about 50 ms), or a copy of `template`, which must have no connections. `stop` closes it if it is still open.
   */
  createDatabase(options?: {
    poolSize?: number;
    preparedBytesMax?: number;
    template?: string;
  }): Promise<{ database: Database; target: Extract<DatabaseTarget, { host: string }> }>;
  /** Closes what was opened, stops the server and removes its files. */
  stop(): Promise<void>;
}

/**
 * Provides a real PostgreSQL for a test file. Start it in `beforeAll`, and stop it in `afterAll`.
 * It uses `DATABASE_URL` if that is set, and otherwise an embedded server that is copied from a template and has fsync turned off.
 * - `own` always uses an embedded server, for tests that kill it or create roles.
 * - `asInstalled` runs initdb and keeps production durability, for measurements.
 */
export async function startTestPostgres({ asInstalled = false, own = false } = {}): Promise<TestPostgres> {
  const url = process.env['DATABASE_URL'];
  const { server, remove } =
    own || asInstalled || !url ? await startEmbedded(asInstalled) : { server: serverAt(url), remove: async () => undefined };
  const opened: Database[] = [];
  const database = await openDatabase(server.connection, { logger: silentLogger });
  const names: string[] = [];
  const run = `test_${process.pid}_${Math.trunc(performance.timeOrigin + performance.now()).toString(36)}`;
  return {
    database,
    connection: server.connection,
    server,
    createDatabase: async ({ template = 'template0', ...options } = {}) => {
      const name = `${run}_${names.length + 1}`;
      names.push(name);
      // The file_copy strategy forces a checkpoint, whereas wal_log is cheap for an empty template.
      const [version] = await database.query<{ number: number }>({ text: `select current_setting('server_version_num')::int as number` });
      await database.query({
        text: `create database ${name} template ${template} ${version!.number >= 150_000 ? 'strategy wal_log' : ''}`,
      });
      const target = { ...server.connection, database: name };
      const created = await openDatabase(target, { logger: silentLogger, ...options });
      opened.push(created);
      return { database: created, target };
    },
    stop: async () => {
      await Promise.all(opened.map((each) => each.close().catch(() => undefined)));
      // Each drop waits for a checkpoint, so drop several concurrently to share one.
      while (server.pid() === undefined && names.length > 0)
        await Promise.all(names.splice(0, 8).map((name) => database.query({ text: `drop database ${name} with (force)` })));
      await database.close();
      await server.stop();
      await remove();
    },
  };
}

async function startEmbedded(asInstalled: boolean) {
  const directory = await mkdtemp(join(tmpdir(), 'starling-postgres-'));
  if (!asInstalled) await copyPostgresTemplate(join(directory, 'cluster'));
  const server = await startEmbeddedPostgres({ directory, logger: silentLogger, clock: systemClock, environment: process.env });
  return { server, remove: () => rm(directory, { recursive: true, force: true }) };
}

/** Wraps an external server, which `stop` leaves running. */
function serverAt(url: string): EmbeddedPostgres {
  const { hosts, user, database } = parseDatabaseAddress(url);
  const host = hosts[0]!.host;
  if (!host?.startsWith('/') || user === undefined)
    throw new Error(
      'the tests need a DATABASE_URL with a superuser and a socket folder: postgresql:///postgres?user=postgres&host=/run/postgresql',
    );
  return {
    connection: { host, user, database: database ?? 'postgres' },
    pid: () => undefined,
    restarts: () => 0,
    stop: async () => undefined,
  };
}
