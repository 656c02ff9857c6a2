import { access, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { collectOutput, spawnUnprivileged } from '../../src/projections/postgres/embedded/run-binaries.ts';
import { endProcess } from './postgres-with-tls.ts';
import { createTempDir } from './temp-dir.ts';
import { eventually } from './wait-for.ts';

/** Returns undefined if PgBouncer is not installed. Debian installs it in /usr/sbin, which is only on root's PATH. */
export async function findPgBouncer(): Promise<string | undefined> {
  for (const folder of [...(process.env['PATH'] ?? '').split(delimiter), '/usr/sbin']) {
    const path = join(folder, 'pgbouncer');
    const exists = await access(path).then(
      () => true,
      () => false,
    );
    if (exists) return path;
  }
  return undefined;
}

/** Starts a real PgBouncer in front of a PostgreSQL server, with default settings except for the pool mode. */
export async function startPgBouncer(
  binary: string,
  server: { readonly host: string; readonly user: string },
  mode: 'session' | 'transaction' | 'statement',
): Promise<{ readonly port: number; stop(): Promise<void> }> {
  const directory = await createTempDir('pgbouncer');
  const [port] = (await freePorts(1)) as [number];
  const config = join(directory.path, 'pgbouncer.ini');
  await writeFile(
    config,
    `[databases]
* = host=${server.host} user=${server.user}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = any
pool_mode = ${mode}
`,
  );
  const child = spawnUnprivileged(binary, [config]);
  const output = collectOutput(child);
  await eventually(() => output().includes('process up') || child.exitCode !== null, 'PgBouncer has started');
  if (child.exitCode !== null) throw new Error(`PgBouncer did not start: ${output()}`);
  return {
    port,
    async stop() {
      await endProcess(child, 'SIGINT');
      await directory.remove();
    },
  };
}
