import { execFileSync, spawn } from 'node:child_process';
import { access, chmod, chown, mkdir, readFile, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import {
  startEmbeddedPostgres,
  restartBackoffMsMin,
  postgresHealthyAfterMs,
  findEmbeddedPostgres,
} from '../../../src/projections/postgres/embedded/server.ts';
import { findPostgresBinaries } from '../../../src/projections/postgres/embedded/binaries.ts';
import { findPackagedPostgres } from '../../../src/projections/postgres/embedded/packaged-binaries.ts';
import { openDatabase } from '../../../src/projections/postgres/pg-database.ts';
import { copyPostgresTemplate, initializePackagedCluster } from '../../support/postgres-template.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { eventually } from '../../support/wait-for.ts';
import { inContainer } from '../../support/container.ts';

/** Creates a temporary directory, or the given subdirectory of one, with an initialized cluster. */
async function initializedDirectory(...below: string[]): Promise<string> {
  const directory = join(await tempDir('pg'), ...below);
  await mkdir(directory, { recursive: true });
  await copyPostgresTemplate(join(directory, 'cluster'));
  return directory;
}

const start = async (directory: string) => {
  const server = await startEmbeddedPostgres({ directory, logger: silentLogger, clock: systemClock, environment: process.env });
  onTestFinished(() => server.stop());
  return server;
};

const query = async <Row extends object>(server: Awaited<ReturnType<typeof start>>, text: string): Promise<Row[]> => {
  const database = await openDatabase(server.connection, { logger: silentLogger });
  try {
    return await database.query<Row>({ text });
  } finally {
    await database.close();
  }
};

const isAlive = (pid: number) =>
  access(`/proc/${pid}/cwd`).then(
    () => true,
    () => false,
  );

describe('the embedded PostgreSQL', () => {
  it('persists data across restarts, and is accessible only to its owner', async () => {
    const directory = join(await tempDir('pg'), 'postgres');
    const first = await start(directory);
    expect(
      await query(
        first,
        `select current_setting('server_encoding') as encoding, current_setting('listen_addresses') as addresses, current_setting('data_checksums') as checksums`,
      ),
    ).toEqual([{ encoding: 'UTF8', addresses: '', checksums: 'on' }]);
    expect(await query(first, `select current_setting('fsync') as fsync, current_setting('synchronous_commit') as sync`)).toEqual([
      { fsync: 'on', sync: 'on' },
    ]);
    await query(first, `create table kept as select 'é💩' as x`);
    expect((await stat(first.connection.host)).mode & 0o777).toBe(0o700);
    expect((await stat(join(first.connection.host, '.s.PGSQL.5432'))).mode & 0o777).toBe(0o700);
    expect((await stat(join(directory, 'cluster'))).mode & 0o777).toBe(0o700);
    const pid = first.pid()!;
    await first.stop();
    expect(await isAlive(pid)).toBe(false);
    // Kubernetes does this whenever it mounts a volume with `fsGroup`.
    execFileSync('chmod', ['-R', 'g+rwXs', directory]);
    const second = await start(directory);
    expect(await query(second, 'select * from kept')).toEqual([{ x: 'é💩' }]);
    expect(second.restarts()).toBe(0);
  });

  it('uses the same locale regardless of the environment', async () => {
    const directory = await tempDir('pg');
    const script = `
      import { startEmbeddedPostgres } from '${join(process.cwd(), 'src/projections/postgres/embedded/server.ts')}';
      import { systemClock } from '${join(process.cwd(), 'src/platform/clock.ts')}';
      import { silentLogger } from '${join(process.cwd(), 'src/platform/logger.ts')}';
      const server = await startEmbeddedPostgres({ directory: '${directory}', logger: silentLogger, clock: systemClock, environment: process.env });
      await server.stop();`;
    const file = join(directory, 'start.mts');
    await writeFile(file, script);
    const child = spawn(process.execPath, [file], {
      env: { PATH: process.env['PATH'], LC_ALL: 'xx_YY', LANG: 'C', PGDATA: '/nowhere' },
      stdio: 'inherit',
    });
    expect(await new Promise((resolve) => child.once('exit', resolve))).toBe(0);
    const sql =
      'select pg_encoding_to_char(encoding) as encoding, datcollate, datctype from pg_database where datname = current_database()';
    expect(await query(await start(directory), sql)).toEqual([{ encoding: 'UTF8', datcollate: 'C', datctype: 'C' }]);
  });

  it('stops the server that a killed process left behind', async () => {
    const directory = await initializedDirectory();
    const left = await start(directory);
    const orphan = left.pid()!;
    // Stop this server cleanly, or its supervisor would restart it. A child process creates the orphan instead.
    const database = await openDatabase(left.connection, { logger: silentLogger });
    await database.query({ text: 'create table kept (x int)' });
    await database.close();
    await left.stop();
    const child = spawn(process.execPath, ['-e', orphanScript(directory)], { stdio: ['ignore', 'pipe', 'inherit'] });
    const pid = Number(await new Promise<string>((resolve) => child.stdout.once('data', (chunk: Buffer) => resolve(chunk.toString()))));
    child.kill('SIGKILL');
    await new Promise((resolve) => child.once('exit', resolve));
    expect(pid).not.toBe(orphan);
    expect(await isAlive(pid)).toBe(true);
    const next = await start(directory);
    expect(await isAlive(pid)).toBe(false);
    expect(await query(next, 'select count(*) from kept')).toEqual([{ count: '0' }]);
  });

  it('refuses to start beside a server in another container, even if it cannot reach its socket', async ({ skip }) => {
    const [command, ...args] = inContainer();
    if (command === undefined) return skip('this system does not permit unshare');
    const directory = await initializedDirectory();
    const container = spawn(command, [...args, process.execPath, '-e', orphanScript(directory)], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    onTestFinished(() => void container.kill('SIGKILL'));
    await new Promise((resolve) => container.stdout.once('data', resolve));
    const lock = await readFile(join(directory, 'cluster', 'postmaster.pid'), 'utf8');
    const clock = { ...systemClock, monotonicMs: () => systemClock.monotonicMs() * 500 };
    const startBeside = () => startEmbeddedPostgres({ directory, logger: silentLogger, clock, environment: process.env });
    await expect(startBeside()).rejects.toThrow('is in use by a PostgreSQL that Starling cannot stop');
    await rm(join((await findEmbeddedPostgres(directory))!.host, '.s.PGSQL.5432'));
    await expect(startBeside()).rejects.toThrow('is in use by a PostgreSQL that Starling cannot stop');
    expect(await readFile(join(directory, 'cluster', 'postmaster.pid'), 'utf8')).toBe(lock);
    container.kill('SIGKILL');
    await query(await start(directory), 'select 1');
  });

  it('ignores stale lock files, even if another process has reused their PID', async () => {
    const directory = await initializedDirectory();
    const first = await start(directory);
    const lock = await readFile(join(directory, 'cluster', 'postmaster.pid'), 'utf8');
    const host = first.connection.host;
    await first.stop();
    const bystander = spawn('sleep', ['60']);
    onTestFinished(() => void bystander.kill());
    await writeFile(join(directory, 'cluster', 'postmaster.pid'), lock.replace(/^\d+/, String(bystander.pid)));
    await writeFile(join(host, '.s.PGSQL.5432.lock'), `${bystander.pid}\n${join(directory, 'cluster')}\n`);
    await writeFile(join(host, '.s.PGSQL.5432'), '');
    await query(await start(directory), 'select 1');
    expect(bystander.exitCode).toBeNull();
    expect(bystander.signalCode).toBeNull();
  });

  it('initializes again if the first start was interrupted', async () => {
    const directory = await tempDir('pg');
    await mkdir(join(directory, 'cluster.unfinished-1', 'base'), { recursive: true });
    await writeFile(join(directory, 'cluster.unfinished-1', 'PG_VERSION'), '18\n');
    await mkdir(join(directory, 'cluster'));
    await query(await start(directory), 'select 1');
    expect((await readdir(directory)).filter((name) => name.includes('unfinished'))).toEqual([]);
  });

  it('rejects the files of a version that is not installed, without changing them', async () => {
    const directory = await tempDir('pg');
    await mkdir(join(directory, 'cluster'), { recursive: true });
    await writeFile(join(directory, 'cluster', 'PG_VERSION'), '9.6\n');
    await expect(start(directory)).rejects.toThrow(
      /created by PostgreSQL 9\.6, .* Install PostgreSQL 9\.6, .* Or move .* away and start again/,
    );
    expect(await readdir(directory)).toEqual(['cluster']);
  });

  it("keeps using npm's PostgreSQL for a cluster that it created, also after kill -9", async () => {
    const directory = await tempDir('pg');
    await initializePackagedCluster(join(directory, 'cluster'));
    const server = await start(directory);
    const pid = server.pid()!;
    await query(server, 'create table kept as select 1 as x');
    process.kill(pid, 'SIGKILL');
    await eventually(() => server.restarts() === 1, 'the server has restarted', 20_000);
    expect(await query(server, `select x, current_setting('server_version_num')::int / 10000 as major from kept`)).toEqual([
      { x: 1, major: (await findPackagedPostgres())!.major },
    ]);
  });

  it('explains what to do about damaged files', async () => {
    const directory = await initializedDirectory();
    await (await start(directory)).stop();
    await writeFile(join(directory, 'cluster', 'global', 'pg_control'), '');
    await expect(start(directory)).rejects.toThrow(/PANIC: .*\nIf its files are damaged, move the PostgreSQL folder away and start again/s);
  });

  it.skipIf(process.getuid?.() !== 0)('tells root which user to run as if another user owns the files', async () => {
    const directory = await tempDir('pg');
    await mkdir(join(directory, 'cluster'));
    await writeFile(join(directory, 'cluster', 'PG_VERSION'), `${(await findPostgresBinaries(process.env)).major}\n`);
    await chown(join(directory, 'cluster'), 1234, 1234);
    await expect(start(directory)).rejects.toThrow(
      "belongs to the user with id 1234: run Starling as that user and not as root, such as with sudo -u '#1234'",
    );
  });

  it('moves its socket elsewhere if the path is too long', async () => {
    const directory = await initializedDirectory('a-rather-long-name-'.repeat(6), 'data');
    const server = await start(directory);
    expect(Buffer.byteLength(join(server.connection.host, '.s.PGSQL.5432'))).toBeLessThanOrEqual(107);
    expect((await stat(server.connection.host)).mode & 0o777).toBe(0o700);
    await query(server, 'select 1');
    await server.stop();
    await rm(server.connection.host, { recursive: true, force: true });
  });

  it('rejects a socket directory that other users can write to', async () => {
    const directory = await initializedDirectory('a-rather-long-name-'.repeat(6), 'data');
    const server = await start(directory);
    const { host } = server.connection;
    await server.stop();
    await chmod(host, 0o777);
    await expect(start(directory)).rejects.toThrow('is not a private folder owned by this user');
    await rm(host, { recursive: true, force: true });
  });

  it('is restarted after a crash', async () => {
    const server = await start(await initializedDirectory());
    const pid = server.pid()!;
    process.kill(pid, 'SIGKILL');
    await eventually(() => server.restarts() === 1, 'the server has restarted', 20_000);
    expect(server.pid()).not.toBe(pid);
    await query(server, 'select 1');
    await server.stop();
    expect(await isAlive(server.pid()!)).toBe(false);
  });

  it('backs off after repeated crashes, but restarts immediately after a healthy period', async () => {
    let ahead = 0;
    const pauses: number[] = [];
    const clock = {
      ...systemClock,
      monotonicMs: () => systemClock.monotonicMs() + ahead,
      sleep(ms: number, signal?: AbortSignal) {
        if (ms >= restartBackoffMsMin) pauses.push(ms);
        return systemClock.sleep(Math.min(ms, 20), signal);
      },
    };
    const server = await startEmbeddedPostgres({
      directory: await initializedDirectory(),
      logger: silentLogger,
      clock,
      environment: process.env,
    });
    onTestFinished(() => server.stop());
    const kill = async () => {
      const before = server.restarts();
      process.kill(server.pid()!, 'SIGKILL');
      await eventually(() => server.restarts() > before, 'the server has restarted', 20_000);
    };
    for (let crash = 0; crash < 3; crash++) await kill();
    expect(pauses).toEqual([restartBackoffMsMin, 2 * restartBackoffMsMin]);
    for (let crash = 0; crash < 3; crash++) {
      ahead += postgresHealthyAfterMs + 1;
      await kill();
    }
    expect(pauses).toHaveLength(2);
  });

  it('keeps retrying a failed restart until it succeeds', async () => {
    const directory = await initializedDirectory();
    let failed = 0;
    const logger = { ...silentLogger, error: (_: object, message: string) => void (failed += Number(message.includes('could not be'))) };
    // Shorten the backoff.
    const clock = { ...systemClock, sleep: (ms: number, signal?: AbortSignal) => systemClock.sleep(Math.min(ms, 20), signal) };
    const server = await startEmbeddedPostgres({ directory, logger, clock, environment: process.env });
    onTestFinished(() => server.stop());
    const control = join(directory, 'cluster', 'global', 'pg_control');
    await rename(control, `${control}.away`);
    process.kill(server.pid()!, 'SIGKILL');
    await eventually(() => failed >= 8, 'eight restarts have failed', 60_000);
    await rename(`${control}.away`, control);
    await eventually(() => server.restarts() === 1, 'the server has restarted', 20_000);
    await query(server, 'select 1');
  });

  it('stops immediately during a backoff', async () => {
    const directory = await initializedDirectory();
    let failed = false;
    let waits = false;
    const logger = { ...silentLogger, error: (_: object, message: string) => void (failed ||= message.includes('could not be')) };
    const untilAborted = (signal?: AbortSignal) => new Promise<void>((resolve) => void signal?.addEventListener('abort', () => resolve()));
    const clock = {
      ...systemClock,
      sleep: (ms: number, signal?: AbortSignal) => {
        if (!failed) return systemClock.sleep(ms);
        waits = true;
        return untilAborted(signal);
      },
    };
    const server = await startEmbeddedPostgres({ directory, logger, clock, environment: process.env });
    await rm(join(directory, 'cluster', 'global', 'pg_control'));
    process.kill(server.pid()!, 'SIGKILL');
    await eventually(() => waits, 'the backoff has begun', 20_000);
    await server.stop();
  });
});

const orphanScript = (directory: string) => `
  void (async () => {
    const { startEmbeddedPostgres } = await import('${join(process.cwd(), 'src/projections/postgres/embedded/server.ts')}');
    const { systemClock } = await import('${join(process.cwd(), 'src/platform/clock.ts')}');
    const { silentLogger } = await import('${join(process.cwd(), 'src/platform/logger.ts')}');
    const server = await startEmbeddedPostgres({ directory: '${directory}', logger: silentLogger, clock: systemClock, environment: process.env });
    console.log(server.pid());
    setInterval(() => {}, 1000);
  })();`;
