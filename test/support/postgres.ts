import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import type { Database } from '../../src/projections/postgres/database.ts';
import { startEmbeddedPostgres } from '../../src/projections/postgres/embedded/server.ts';
import type { EmbeddedPostgres } from '../../src/projections/postgres/embedded/server.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { parseDatabaseAddress } from '../../src/config/addresses/database.ts';
import type { DatabaseTarget } from '../../src/config/addresses/database.ts';
import { copyPostgresTemplate } from './postgres-template.ts';

export interface TestPostgres {
  /** A database of the server, open. */
  readonly database: Database;
  readonly connection: EmbeddedPostgres['connection'];
  readonly server: EmbeddedPostgres;
  /** A fresh and empty database, some 50 ms, or a copy of a closed `template`; `stop` closes it if nobody did before. */
  createDatabase(options?: {
    poolSize?: number;
    template?: string;
  }): Promise<{ database: Database; target: Extract<DatabaseTarget, { host: string }> }>;
  /** Closes what was opened, stops the server and removes its files. */
  stop(): Promise<void>;
}

/**
 * A real PostgreSQL for a test file: start it in `beforeAll`, stop it in `afterAll`. It is the one of `DATABASE_URL` if that is set, otherwise the
 * embedded one, whose files are copied, and which does not wait for the disk. `own`: always the embedded one, for tests that kill it or make roles.
 * `asInstalled`: made anew, and as durable as it is for users, for who measures.
 */
export async function startTestPostgres({ asInstalled = false, own = false } = {}): Promise<TestPostgres> {
  const given = process.env['DATABASE_URL'];
  const { server, remove } =
    own || asInstalled || !given ? await startOwn(asInstalled) : { server: serverAt(given), remove: async () => undefined };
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
      // Copying by files costs a checkpoint; by the log of writes it is cheap for an empty template.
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
      // Each waits for a checkpoint. Several share one.
      while (server.pid() === undefined && names.length > 0)
        await Promise.all(names.splice(0, 8).map((name) => database.query({ text: `drop database ${name} with (force)` })));
      await database.close();
      await server.stop();
      await remove();
    },
  };
}

async function startOwn(asInstalled: boolean) {
  const directory = await mkdtemp(join(tmpdir(), 'starling-postgres-'));
  if (!asInstalled) await copyPostgresTemplate(join(directory, 'cluster'));
  const server = await startEmbeddedPostgres({ directory, logger: silentLogger, clock: systemClock, environment: process.env });
  return { server, remove: () => rm(directory, { recursive: true, force: true }) };
}

/** One that runs already, and that this does not stop. */
function serverAt(url: string): EmbeddedPostgres {
  const { hosts, user, database } = parseDatabaseAddress(url);
  const host = hosts[0]!.host;
  if (!host?.startsWith('/') || user === undefined)
    throw new Error(
      'the tests take a DATABASE_URL with a superuser and the folder of a socket: postgresql:///postgres?user=postgres&host=/run/postgresql',
    );
  return {
    connection: { host, user, database: database ?? 'postgres' },
    pid: () => undefined,
    restarts: () => 0,
    stop: async () => undefined,
  };
}
