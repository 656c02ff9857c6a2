import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { silentLogger } from '../../../src/platform/logger.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { openDatabase } from '../../../src/projections/postgres/pg-database.ts';
import { startPostgresWithTls } from '../../support/postgres-with-tls.ts';
import type { PostgresWithTls } from '../../support/postgres-with-tls.ts';
import { eventually } from '../../support/wait-for.ts';

const password = 'p@ss/w:o?r#d%';
let server: PostgresWithTls;
/** Of that server. It does not wait for queries that are in its way. */
let replica: PostgresWithTls;

beforeAll(async () => {
  const access = ['hostssl all encrypted 127.0.0.1/32 scram-sha-256', 'hostnossl all plain 127.0.0.1/32 scram-sha-256'];
  server = await startPostgresWithTls(access);
  replica = await startPostgresWithTls(['host all all 127.0.0.1/32 trust'], ['max_standby_streaming_delay=0'], server);
  const admin = await openDatabase(
    { url: `postgresql:///postgres?user=starling&host=${server.socket}&port=${server.port}` },
    { logger: silentLogger },
  );
  for (const role of ['encrypted', 'plain']) await admin.query({ text: `create role ${role} login password '${password}'` });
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

async function lookAt(url: string): Promise<unknown> {
  const database = await open(url);
  const [found] = await database.query({
    text: `select ssl, application_name as name from pg_stat_ssl join pg_stat_activity using (pid) where pid = pg_backend_pid()`,
  });
  return found;
}

describe('an address as people have them', () => {
  const at = (role: string, more = '') => `postgresql://${role}:${password}@localhost:${server.port}/postgres${more}`;

  it.each([
    ['encrypted', '', true],
    ['encrypted', '?sslmode=prefer', true],
    ['encrypted', '?sslmode=require', true],
    ['encrypted', '?sslmode=verify-full&sslrootcert=CA', true],
    ['encrypted', '?sslmode=verify-ca&sslrootcert=CA', true],
    ['plain', '', false],
    ['plain', '?sslmode=prefer', false],
    ['plain', '?sslmode=disable', false],
  ])('%s%s', async (role, more, ssl) => {
    expect(await lookAt(at(role, more.replace('CA', server.certificates.ca)))).toMatchObject({ ssl, name: 'starling' });
  });

  it('with a socket and a name of its own', async () => {
    const url = `postgres://starling:x@/postgres?host=${server.socket}&port=${server.port}&application_name=town&sslmode=require`;
    expect(await lookAt(url)).toEqual({ ssl: false, name: 'town' });
  });

  it.each([
    ['encrypted', '?sslmode=verify-full', /^DATABASE_URL: .*certificate.*: set the certificate authority with sslrootcert=FILE/],
    ['encrypted', '?sslmode=disable', /^DATABASE_URL: .*no encryption: the server requires TLS: add sslmode=require/],
    ['encrypted', '?sslmode=require&sslrootcert=/nowhere', /^DATABASE_URL: sslrootcert .*ENOENT/],
    ['nobody', '', /^DATABASE_URL: no pg_hba.conf entry for host .*: correct the address/],
  ])('says what is wrong with %s%s', async (role, more, message) => {
    await expect(open(at(role, more))).rejects.toThrow(message);
    await expect(open(at(role, more))).rejects.not.toThrow(password);
  });

  it('says that a password is wrong, or missing', async () => {
    await expect(open(`postgresql://plain:x@localhost:${server.port}/postgres`)).rejects.toThrow(
      'DATABASE_URL: password authentication failed for user "plain": correct the address',
    );
    await expect(open(`postgresql://plain@localhost:${server.port}/postgres`)).rejects.toThrow('but the URL has none');
  });

  it('with several hosts uses the one that takes writes', async () => {
    const only = `postgresql://starling@localhost:${replica.port}/postgres`;
    await expect(open(only)).rejects.toThrow(/^DATABASE_URL: this server is a read-only replica.*: use the URL of the primary/);
    const reading = await openDatabase({ url: only }, { logger: silentLogger, readOnly: true });
    await reading.close();
    const database = await open(`postgresql://plain:${password}@localhost:1,localhost:${replica.port},localhost:${server.port}/postgres`);
    expect(await database.query({ text: `select current_setting('port')::int as port` })).toEqual([{ port: server.port }]);
  });

  it('says what to set when a replica ends a long query', async () => {
    const primary = await open(`postgresql:///postgres?user=starling&host=${server.socket}&port=${server.port}`);
    const reading = await openDatabase(
      { url: `postgresql://starling@localhost:${replica.port}/postgres` },
      { logger: silentLogger, readOnly: true },
    );
    onTestFinished(() => reading.close());
    await primary.query({ text: 'create table swept as select generate_series(1, 1000) as x' });
    await eventually(() => reading.query({ text: 'select 1 from swept' }), 'the table is there, too');
    const long = reading.transaction({ isolation: 'repeatable read', readOnly: true }, async (session) => {
      await session.query({ text: 'select count(*) from swept' });
      await primary.query({ text: 'delete from swept' });
      await primary.query({ text: 'vacuum swept' });
      for (;;) await session.query({ text: 'select count(*), pg_sleep(0.05) from swept' });
    });
    await expect(long).rejects.toThrow(/conflict with recovery.*: set hot_standby_feedback = on in that replica/);
  });

  it('goes on with another host when the first one takes no writes any more', async () => {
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
      'the second one is used',
      30_000,
    );
    await eventually(() => lost.length === 1, 'who listens is told');
  });

  it('goes on with another host when that has taken over', async () => {
    const first = await startPostgresWithTls(['host all all 127.0.0.1/32 trust']);
    const second = await startPostgresWithTls(['host all all 127.0.0.1/32 trust']);
    onTestFinished(() => second.stop());
    const database = await open(`postgresql://starling@localhost:${first.port},localhost:${second.port}/postgres`);
    const port = async () => (await database.query<{ port: number }>({ text: `select current_setting('port')::int as port` }))[0]!.port;
    expect(await port()).toBe(first.port);
    await first.stop();
    await eventually(async () => (await port()) === second.port, 'the second one is used', 30_000);
  });
});

it('shares the connections that there are when the server gives fewer than are wanted', async () => {
  const database = await open(`postgresql://few@/postgres?host=${server.socket}&port=${server.port}`);
  const answers = await Promise.all(Array.from({ length: 60 }, () => database.query({ text: 'select pg_sleep(0.01)' })));
  expect(answers).toHaveLength(60);
});
