import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { silentLogger } from '../../../src/platform/logger.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { openDatabase } from '../../../src/projections/postgres/pg-database.ts';
import { startPostgresWithTls, type PostgresWithTls } from '../../support/postgres-with-tls.ts';
import { eventually } from '../../support/wait-for.ts';

const password = 'p@ss/w:o?r#d%';
let server: PostgresWithTls;
/** A replica of `server` that cancels conflicting queries immediately. */
let replica: PostgresWithTls;

beforeAll(async () => {
  const access = [
    'hostssl all encrypted 127.0.0.1/32 scram-sha-256',
    'hostnossl all plain 127.0.0.1/32 scram-sha-256',
    'host all either 127.0.0.1/32 scram-sha-256',
  ];
  server = await startPostgresWithTls(access);
  replica = await startPostgresWithTls(['host all all 127.0.0.1/32 trust'], ['max_standby_streaming_delay=0'], server);
  const admin = await openDatabase(
    { url: `postgresql:///postgres?user=starling&host=${server.socket}&port=${server.port}` },
    { logger: silentLogger },
  );
  for (const role of ['encrypted', 'plain', 'either']) await admin.query({ text: `create role ${role} login password '${password}'` });
  await admin.query({ text: 'create role few login superuser connection limit 3' });
  await admin.close();
});

afterAll(async () => {
  await replica.stop();
  await server.stop();
});

async function open(url: string): Promise<Database> {
  const database = await openDatabase({ url }, { logger: silentLogger });
  onTestFinished(() => database.close());
  return database;
}

async function inspectConnection(url: string): Promise<unknown> {
  const database = await open(url);
  const [found] = await database.query({
    text: `select ssl, application_name as name from pg_stat_ssl join pg_stat_activity using (pid) where pid = pg_backend_pid()`,
  });
  return found;
}

describe('DATABASE_URL', () => {
  const urlOf = (role: string, more = '') => `postgresql://${role}:${password}@localhost:${server.port}/postgres${more}`;

  it.each([
    ['encrypted', '', true],
    ['encrypted', '?sslmode=prefer', true],
    ['encrypted', '?sslmode=require', true],
    ['encrypted', '?sslmode=verify-full&sslrootcert=CA', true],
    ['encrypted', '?sslmode=verify-ca&sslrootcert=CA', true],
    ['either', '', true],
    ['plain', '', false],
    ['plain', '?sslmode=prefer', false],
    ['plain', '?sslmode=disable', false],
  ])('%s%s', async (role, more, ssl) => {
    expect(await inspectConnection(urlOf(role, more.replace('CA', server.certificates.ca)))).toMatchObject({ ssl, name: 'starling' });
  });

  it('supports a Unix socket and application_name', async () => {
    const url = `postgres://starling:x@/postgres?host=${server.socket}&port=${server.port}&application_name=town&sslmode=require`;
    expect(await inspectConnection(url)).toEqual({ ssl: false, name: 'town' });
  });

  it.each([
    ['encrypted', '?sslmode=verify-full', /^DATABASE_URL: .*certificate.*: set the certificate authority with sslrootcert=FILE/],
    ['encrypted', '?sslmode=disable', /^DATABASE_URL: .*no encryption: the server requires TLS: add sslmode=require/],
    ['encrypted', '?sslmode=require&sslrootcert=/nowhere', /^DATABASE_URL: cannot read the sslrootcert .*ENOENT/],
    ['nobody', '', /^DATABASE_URL: no pg_hba.conf entry for host .*: correct the URL/],
  ])('explains the error for %s%s', async (role, more, message) => {
    await expect(open(urlOf(role, more))).rejects.toThrow(message);
    await expect(open(urlOf(role, more))).rejects.not.toThrow(password);
  });

  it('reports a wrong or missing password', async () => {
    await expect(open(`postgresql://plain:x@localhost:${server.port}/postgres`)).rejects.toThrow(
      'DATABASE_URL: password authentication failed for user "plain": correct the URL',
    );
    await expect(open(`postgresql://plain@localhost:${server.port}/postgres`)).rejects.toThrow('but the URL has none');
  });

  it('selects the writable server among several hosts', async () => {
    const replicaUrl = `postgresql://starling@localhost:${replica.port}/postgres`;
    await expect(open(replicaUrl)).rejects.toThrow(/^DATABASE_URL: this server is a read-only replica.*: use the URL of the primary/);
    const reading = await openDatabase({ url: replicaUrl }, { logger: silentLogger, readOnly: true });
    await reading.close();
    const database = await open(`postgresql://plain:${password}@localhost:1,localhost:${replica.port},localhost:${server.port}/postgres`);
    expect(await database.query({ text: `select current_setting('port')::int as port` })).toEqual([{ port: server.port }]);
  });

  it('suggests hot_standby_feedback when a replica cancels a long query', async () => {
    const primary = await open(`postgresql:///postgres?user=starling&host=${server.socket}&port=${server.port}`);
    const reading = await openDatabase(
      { url: `postgresql://starling@localhost:${replica.port}/postgres` },
      { logger: silentLogger, readOnly: true },
    );
    onTestFinished(() => reading.close());
    await primary.query({ text: 'create table swept as select generate_series(1, 1000) as x' });
    await eventually(() => reading.query({ text: 'select 1 from swept' }), 'the table is replicated');
    const long = reading.transaction({ isolation: 'repeatable read', readOnly: true }, async (session) => {
      await session.query({ text: 'select count(*) from swept' });
      await primary.query({ text: 'delete from swept' });
      await primary.query({ text: 'vacuum swept' });
      for (;;) await session.query({ text: 'select count(*), pg_sleep(0.05) from swept' });
    });
    await expect(long).rejects.toThrow(/conflict with recovery.*: set hot_standby_feedback = on in that replica/);
  });

  it('fails over when the first host becomes read-only', async () => {
    const access = ['host all all 127.0.0.1/32 trust'];
    const [first, second] = [await startPostgresWithTls(access), await startPostgresWithTls(access)];
    onTestFinished(() => Promise.all([first.stop(), second.stop()]).then(() => undefined));
    const database = await open(`postgresql://starling@localhost:${first.port},localhost:${second.port}/postgres`);
    const lost: unknown[] = [];
    await database.listen(
      'news',
      () => undefined,
      (cause) => lost.push(cause),
    );
    await database.query({ text: 'alter system set default_transaction_read_only = on' });
    await database.query({ text: 'select pg_reload_conf()' });
    await eventually(
      async () => {
        await database.query({ text: 'create table if not exists written ()' });
        const [found] = await database.query<{ port: number }>({ text: `select current_setting('port')::int as port` });
        return found!.port === second.port;
      },
      'the second host is used',
      30_000,
    );
    await eventually(() => lost.length === 1, 'the listener is notified of the lost connection');
  });

  it('fails over when the first host stops', async () => {
    const first = await startPostgresWithTls(['host all all 127.0.0.1/32 trust']);
    const second = await startPostgresWithTls(['host all all 127.0.0.1/32 trust']);
    onTestFinished(() => second.stop());
    const database = await open(`postgresql://starling@localhost:${first.port},localhost:${second.port}/postgres`);
    const port = async () => (await database.query<{ port: number }>({ text: `select current_setting('port')::int as port` }))[0]!.port;
    expect(await port()).toBe(first.port);
    await first.stop();
    await eventually(async () => (await port()) === second.port, 'the second host is used', 30_000);
  });
});

it('shares the available connections when the server allows fewer than the pool size', async () => {
  const database = await open(`postgresql://few@/postgres?host=${server.socket}&port=${server.port}`);
  const results = await Promise.all(Array.from({ length: 60 }, () => database.query({ text: 'select pg_sleep(0.01)' })));
  expect(results).toHaveLength(60);
});
