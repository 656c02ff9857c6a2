import pg from 'pg';
import { parseDatabaseAddress } from '../../config/addresses/database.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import { DatabaseUnavailable } from './database.ts';
import { isAboutTls, mostTelling, translate, translateRefusal } from './failures.ts';
import { readTls } from './tls.ts';

// Finds out which server to use: an address may name several hosts, and leave open whether to use TLS.

/** The longest wait for a connection, a free one of the pool or a new one. */
export const databaseConnectMs = 5_000;

export interface ServerChoice {
  /** For each host, the ways to connect to it, the preferred one first. */
  readonly hosts: readonly (readonly pg.ClientConfig[])[];
  readonly applicationName: string | undefined;
}

const common: pg.ClientConfig = {
  connectionTimeoutMillis: databaseConnectMs,
  keepAlive: true,
  keepAliveInitialDelayMillis: 5_000,
};

/** @throws {Error} when a certificate cannot be read. */
export async function readTarget(target: DatabaseTarget): Promise<ServerChoice> {
  if (!('url' in target)) {
    // The driver takes what is left out from PGPORT, PGSSLMODE, PGOPTIONS and others. Those are meant for another server.
    const own: pg.ClientConfig = { ...common, ...target, port: 5432, ssl: false, sslnegotiation: 'postgres', options: ' ' };
    return { hosts: [[own]], applicationName: undefined };
  }
  const address = parseDatabaseAddress(target.url);
  const { user, password, database, options, applicationName } = address;
  const ways = await readTls(address);
  const hosts = address.hosts.map(({ host, port }) =>
    // TLS is not for Unix sockets.
    (host?.startsWith('/') ? [false] : ways).map((ssl): pg.ClientConfig => {
      const sslnegotiation = ssl !== false && address.tls.direct ? 'direct' : 'postgres';
      return { ...common, ...onlyGiven({ host, port, user, password, database, options }), ssl, sslnegotiation };
    }),
  );
  return { hosts, applicationName };
}

/**
 * The first server that will do. `readOnly`: one that takes no writes will do, too.
 * @throws {DatabaseUnavailable} when none can be reached.
 * @throws {Error} with the cure, when it is too old, not in UTF-8, or behind a pooler that keeps no sessions.
 */
export async function chooseServer(
  { hosts }: ServerChoice,
  options: { readonly applicationName: string; readonly readOnly: boolean },
): Promise<pg.ClientConfig> {
  const failures: unknown[] = [];
  for (const ways of hosts) {
    const tries: unknown[] = [];
    for (const way of ways) {
      const config = { ...way, application_name: options.applicationName };
      try {
        await checkServer(config, options.readOnly);
        return config;
      } catch (cause) {
        tries.push(cause);
        if (!isAboutTls(cause)) break;
      }
    }
    failures.push(mostTelling(tries));
  }
  if (failures.length === 1) throw failures[0];
  const each = failures.map((failure, index) => `${hosts[index]![0]!.host ?? 'localhost'}: ${(failure as Error).message}`);
  throw new DatabaseUnavailable(`no server of the address will do: ${each.join('; ')}`, { cause: failures[0] });
}

async function checkServer(config: pg.ClientConfig, readOnly: boolean): Promise<void> {
  await withClient(config, async (client) => {
    const [found] = await ask<{ version: string; encoding: string; read_only: string; pid: number }>(
      client,
      `select current_setting('server_version_num') as version, current_setting('server_encoding') as encoding,
         current_setting('transaction_read_only') as read_only, pg_backend_pid() as pid`,
    );
    const { version, encoding, read_only, pid } = found!;
    if (Number(version) < 140_000)
      throw new Error(`PostgreSQL ${Math.floor(Number(version) / 10_000)} is too old: Starling needs 14 or later`);
    if (encoding !== 'UTF8') {
      throw new Error(
        `the database is in ${encoding} and cannot hold every text: create one with "create database starling encoding 'UTF8' template template0"`,
      );
    }
    if (read_only === 'on' && !readOnly) {
      throw new DatabaseUnavailable('this server is a read-only replica, or is set to read-only', {
        cause: Object.assign(new Error('cannot write in a read-only transaction'), { code: '25006' }),
      });
    }
    // A pooler gives its clients other numbers than those of the processes of PostgreSQL.
    if ((client as unknown as { processID: number }).processID !== pid) await refuseWithoutSessions(config, client);
  });
}

/** How often two connections are compared: a pooler that shares servers gives both the same one nearly always, unless others are at work. */
const comparisons = 5;

/**
 * A pooler may give each transaction or statement another connection to PostgreSQL. LISTEN, prepared statements and settings need one that stays.
 * @throws {Error} with the cure.
 */
async function refuseWithoutSessions(config: pg.ClientConfig, first: pg.Client): Promise<void> {
  await withClient(config, async (second) => {
    const seen = new Map<pg.Client, number>();
    for (let count = 0; count < comparisons; count += 1) {
      for (const client of [first, second]) {
        await ask(client, 'begin').catch((cause: unknown) => {
          throw /statement pooling/.test(String(cause)) ? sessionsNeeded('statement') : cause;
        });
        const [found] = await ask<{ pid: number }>(client, 'select pg_backend_pid() as pid');
        await ask(client, 'commit');
        const other = client === first ? second : first;
        if ((seen.get(client) ?? found!.pid) !== found!.pid || seen.get(other) === found!.pid) throw sessionsNeeded('transaction');
        seen.set(client, found!.pid);
      }
    }
  });
}

function sessionsNeeded(mode: 'transaction' | 'statement'): Error {
  return new Error(
    `a pooler such as PgBouncer stands before this PostgreSQL, in ${mode} mode, and Starling needs sessions of its own: ` +
      'set pool_mode=session for this database there, or write the address of PostgreSQL itself',
  );
}

async function withClient(config: pg.ClientConfig, work: (client: pg.Client) => Promise<void>): Promise<void> {
  const client = new pg.Client(config);
  // A connection that breaks makes its query fail. Without a listener it would end the process.
  client.on('error', () => undefined);
  try {
    await client.connect().catch((cause: unknown) => {
      throw translateRefusal(cause);
    });
    await work(client);
  } catch (cause) {
    throw translate(cause);
  } finally {
    client.end().catch(() => undefined);
  }
}

async function ask<Row extends object>(client: pg.Client, text: string): Promise<Row[]> {
  const { rows } = await client.query<Row>({ text, query_timeout: databaseConnectMs } as pg.QueryConfig);
  return rows;
}

/** Without the entries that are undefined: what the address leaves out, the driver takes from PGUSER, PGPASSWORD and PGDATABASE. */
function onlyGiven<T extends object>(values: T): { [K in keyof T]?: NonNullable<T[K]> } {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as { [K in keyof T]?: NonNullable<T[K]> };
}
