import pg from 'pg';
import { parseDatabaseAddress, type DatabaseTarget } from '../../config/addresses/database.ts';
import { DatabaseUnavailable } from './database.ts';
import { isTlsMismatch, mostInformative, toDatabaseError, toConnectError } from './failures.ts';
import { isPrivateHost, readTls } from './tls.ts';

// Selects a server and a TLS mode, because a connection URL can list several hosts and make TLS optional.

/** The timeout for getting a connection, whether pooled or new. */
export const databaseConnectMs = 5_000;

export interface ServerChoice {
  /** The connection settings to try for each host, in order of preference. */
  readonly hosts: readonly (readonly pg.ClientConfig[])[];
  readonly applicationName: string | undefined;
  /** Whether a host without TLS may get an unencrypted connection. Set only without `sslmode`, which otherwise decides. */
  readonly allowsPlainText?: (host: string | undefined) => Promise<boolean>;
}

const common: pg.ClientConfig = {
  connectionTimeoutMillis: databaseConnectMs,
  keepAlive: true,
  keepAliveInitialDelayMillis: 5_000,
};

/** @throws {Error} when a certificate cannot be read. */
export async function readTarget(target: DatabaseTarget): Promise<ServerChoice> {
  if (!('url' in target)) {
    // Set everything explicitly. The driver takes defaults from PGPORT, PGSSLMODE, PGOPTIONS and so on, which are not meant for the
    // embedded server.
    const embedded: pg.ClientConfig = { ...common, ...target, port: 5432, ssl: false, sslnegotiation: 'postgres', options: ' ' };
    return { hosts: [[embedded]], applicationName: undefined };
  }
  const address = parseDatabaseAddress(target.url);
  const { user, password, database, options, applicationName } = address;
  const candidates = await readTls(address);
  const hosts = address.hosts.map(({ host, port }) =>
    // Unix sockets do not use TLS.
    (host?.startsWith('/') ? [false] : candidates).map((ssl): pg.ClientConfig => {
      const sslnegotiation = ssl !== false && address.tls.direct ? 'direct' : 'postgres';
      return { ...common, ...omitUndefined({ host, port, user, password, database, options }), ssl, sslnegotiation };
    }),
  );
  return { hosts, applicationName, ...(address.tls.mode === undefined && { allowsPlainText: isPrivateHost }) };
}

/**
 * Returns the settings of the first suitable server. It must be writable unless `readOnly` is set.
 * @throws {DatabaseUnavailable} if no server is reachable.
 * @throws {Error} with a suggested fix if the server is too old, does not use UTF-8, or is behind a pooler that is not in session mode.
 */
export async function chooseServer(
  { hosts, allowsPlainText }: ServerChoice,
  options: { readonly applicationName: string; readonly readOnly: boolean },
): Promise<pg.ClientConfig> {
  const failures: unknown[] = [];
  for (const candidates of hosts) {
    const errors: unknown[] = [];
    for (const candidate of candidates) {
      const config = { ...candidate, application_name: options.applicationName };
      try {
        await checkServer(config, options.readOnly);
        return config;
      } catch (cause) {
        errors.push(cause);
        if (!isTlsMismatch(cause)) break;
        if (candidate.ssl && (await allowsPlainText?.(candidate.host)) === false) break;
      }
    }
    failures.push(mostInformative(errors));
  }
  if (failures.length === 1) throw failures[0];
  const each = failures.map((failure, index) => `${hosts[index]![0]!.host ?? 'localhost'}: ${(failure as Error).message}`);
  throw new DatabaseUnavailable(`no server in the URL is usable: ${each.join('; ')}`, { cause: failures[0] });
}

async function checkServer(config: pg.ClientConfig, readOnly: boolean): Promise<void> {
  await withClient(config, async (client) => {
    const [found] = await query<{ version: string; encoding: string; read_only: string; pid: number }>(
      client,
      `select current_setting('server_version_num') as version, current_setting('server_encoding') as encoding,
         current_setting('transaction_read_only') as read_only, pg_backend_pid() as pid`,
    );
    const { version, encoding, read_only, pid } = found!;
    if (Number(version) < 140_000)
      throw new Error(`PostgreSQL ${Math.floor(Number(version) / 10_000)} is too old: Starling needs 14 or later`);
    if (encoding !== 'UTF8') {
      throw new Error(
        `the database uses the ${encoding} encoding, which cannot store all text: create one with "create database starling encoding 'UTF8' template template0"`,
      );
    }
    if (read_only === 'on' && !readOnly) {
      throw new DatabaseUnavailable('this server is a read-only replica, or is set to read-only', {
        cause: Object.assign(new Error('cannot write in a read-only transaction'), { code: '25006' }),
      });
    }
    // A pooler gives its clients process ids that differ from those of the PostgreSQL backends.
    if ((client as unknown as { processID: number }).processID !== pid) await assertSessionPooling(config, client);
  });
}

/**
 * How many times to compare two connections. A transaction pooler nearly always gives both the same backend, unless other clients are
 * active.
 */
const comparisons = 5;

/**
 * Rejects transaction and statement pooling, because LISTEN, prepared statements and session settings need a dedicated backend.
 * @throws {Error} with a suggested fix.
 */
async function assertSessionPooling(config: pg.ClientConfig, first: pg.Client): Promise<void> {
  await withClient(config, async (second) => {
    const seen = new Map<pg.Client, number>();
    for (let count = 0; count < comparisons; count += 1) {
      for (const client of [first, second]) {
        await query(client, 'begin').catch((cause: unknown) => {
          throw /statement pooling/.test(String(cause)) ? poolModeError('statement') : cause;
        });
        const [found] = await query<{ pid: number }>(client, 'select pg_backend_pid() as pid');
        await query(client, 'commit');
        const other = client === first ? second : first;
        if ((seen.get(client) ?? found!.pid) !== found!.pid || seen.get(other) === found!.pid) throw poolModeError('transaction');
        seen.set(client, found!.pid);
      }
    }
  });
}

function poolModeError(mode: 'transaction' | 'statement'): Error {
  return new Error(
    `this PostgreSQL is behind a pooler such as PgBouncer in ${mode} mode, but Starling needs dedicated sessions: ` +
      'set pool_mode=session for this database, or connect to PostgreSQL directly',
  );
}

async function withClient(config: pg.ClientConfig, work: (client: pg.Client) => Promise<void>): Promise<void> {
  const client = new pg.Client(config);
  // A broken connection also fails its query. Without this listener, the error would crash the process.
  client.on('error', () => undefined);
  try {
    await client.connect().catch((cause: unknown) => {
      throw toConnectError(cause);
    });
    await work(client);
  } catch (cause) {
    throw toDatabaseError(cause);
  } finally {
    client.end().catch(() => undefined);
  }
}

async function query<Row extends object>(client: pg.Client, text: string): Promise<Row[]> {
  const { rows } = await client.query<Row>({ text, query_timeout: databaseConnectMs } as pg.QueryConfig);
  return rows;
}

/** Drops undefined entries, so that the driver falls back to PGUSER, PGPASSWORD and PGDATABASE. */
function omitUndefined<T extends object>(values: T): { [K in keyof T]?: NonNullable<T[K]> } {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as { [K in keyof T]?: NonNullable<T[K]> };
}
