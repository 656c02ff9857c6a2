import type { ChildProcess } from 'node:child_process';
import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { findPostgresBinaries } from '../../src/projections/postgres/embedded/binaries.ts';
import { collectOutput, spawnUnprivileged } from '../../src/projections/postgres/embedded/run-binaries.ts';
import { createCertificates, type Certificates } from './certificates.ts';
import { copyPostgresTemplate } from './postgres-template.ts';
import { createTempDir } from './temp-dir.ts';
import { eventually } from './wait-for.ts';

export interface PostgresWithTls {
  readonly port: number;
  /** The folder of the Unix socket, which uses trust authentication. */
  readonly socket: string;
  readonly certificates: Certificates;
  stop(): Promise<void>;
}

/**
 * Starts a PostgreSQL server with TLS on a loopback port. `access` contains pg_hba.conf lines. With `primary`, it starts as a replica of
 * that server.
 */
export async function startPostgresWithTls(
  access: readonly string[],
  settings: readonly string[] = [],
  primary?: PostgresWithTls,
): Promise<PostgresWithTls> {
  const directory = await createTempDir('pg-tls');
  const [cluster, socket] = [join(directory.path, 'cluster'), join(directory.path, 'socket')];
  await mkdir(socket);
  await copyPostgresTemplate(cluster);
  const certificates = await createCertificates(directory.path);
  await chmod(certificates.server.key, 0o600);
  await writeFile(join(cluster, 'pg_hba.conf'), ['local all,replication all trust', ...access, ''].join('\n'));
  // Both servers start from the same template, so the replica needs no base backup.
  if (primary !== undefined) await writeFile(join(cluster, 'standby.signal'), '');
  const binaries = await findPostgresBinaries(process.env);
  const [port] = (await freePorts(1)) as [number];
  const all = [
    `port=${port}`,
    'listen_addresses=127.0.0.1',
    `unix_socket_directories=${socket}`,
    'fsync=off',
    'ssl=on',
    `ssl_cert_file=${certificates.server.cert}`,
    `ssl_key_file=${certificates.server.key}`,
    ...(primary === undefined ? [] : [`primary_conninfo=host=${primary.socket} port=${primary.port} user=starling`]),
    ...settings,
  ];
  const child = spawnUnprivileged(binaries.postgres, ['-D', cluster, ...all.flatMap((setting) => ['-c', setting])], binaries.libraryPath);
  const output = collectOutput(child);
  await eventually(() => output().includes('ready to accept') || child.exitCode !== null, 'PostgreSQL has started');
  if (child.exitCode !== null) throw new Error(`PostgreSQL did not start: ${output()}`);
  return {
    port,
    socket,
    certificates,
    async stop() {
      await endProcess(child, 'SIGINT');
      await directory.remove();
    },
  };
}

export async function endProcess(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const ended = new Promise((resolve) => child.once('exit', resolve));
  child.kill(signal);
  await ended;
}
