import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { folderBytes, freeBytes } from '../../platform/disk/disk-space.ts';
import { parseRecord } from '../../platform/json.ts';
import { freePorts } from './free-ports.ts';
import { natsHealthOf } from './nats-health.ts';
import type { MetaCluster, NatsServerState, SupervisedServers } from './nats-health.ts';
import type { Program } from './processes.ts';

/** How long a server may take to say how it is. */
const monitorTimeoutMs = 2_000;

/**
 * Lines of a configuration: a server whose machine vanishes without a word is given up after some 5 s. With the defaults the others send it messages for up to
 * a minute and a half, and are slower to take it back.
 */
export const vanishingPeers = 'ping_interval: "2s"\nping_max: 2\nwrite_deadline: "2s"\n';

/** Free bytes from which on a server that has run out of space is worth a restart. */
const roomBytesMin = 100 * 1024 * 1024;

export interface NatsServers extends SupervisedServers {
  readonly urls: readonly string[];
  readonly programs: readonly Program[];
}

/**
 * How many servers have a log in this directory. A server that was alone and then joins a cluster deletes its log, and one of three cannot go on alone:
 * so a directory keeps its number. Undefined where there is none yet.
 */
export function countNatsServers(directory: string): 1 | 3 | undefined {
  if (existsSync(join(directory, 'nats-2'))) return 3;
  return existsSync(join(directory, 'nats-1')) ? 1 : undefined;
}

/** Configures one NATS server or more that form a JetStream cluster, on the loopback, each with its store below `directory`. `ports`: of the clients. */
export async function configureNatsServers(
  binary: string,
  { directory, ports, env }: { directory: string; ports: readonly number[]; env: NodeJS.ProcessEnv },
): Promise<NatsServers> {
  const routes = await freePorts(ports.length);
  const servers = (await freePorts(ports.length)).map((monitor, index) => ({
    name: `nats-${index + 1}`,
    monitor,
    port: ports[index]!,
    route: routes[index]!,
  }));
  const programs = await Promise.all(
    servers.map(async (server) => {
      const folder = join(directory, server.name);
      await mkdir(folder, { recursive: true, mode: 0o700 });
      const file = join(folder, 'nats.conf');
      // What the log has already, and a quarter of what is free: three servers and PostgreSQL share the disk. Without a limit,
      // a server takes three quarters of what is free at its start, its own log included: a large log could not grow after a restart.
      const storeBytesMax = (await folderBytes(folder)) + Math.floor((await freeBytes(folder)) / 4);
      await writeFile(file, configurationOf(server, folder, storeBytesMax, routes), { mode: 0o600 });
      return { name: server.name, command: binary, args: ['-c', file], env, shows: isWorthShowing };
    }),
  );
  return {
    urls: ports.map((port) => `nats://127.0.0.1:${port}`),
    names: servers.map(({ name }) => name),
    programs,
    health: async () => natsHealthOf(await Promise.all(servers.map(readState))),
    hasRoom: async () => (await freeBytes(directory)) >= roomBytesMin,
  };
}

function configurationOf(
  server: { readonly name: string; readonly port: number; readonly monitor: number; readonly route: number },
  folder: string,
  storeBytesMax: number,
  routes: readonly number[],
): string {
  const others = routes.map((route) => `"nats://127.0.0.1:${route}"`).join(', ');
  const cluster = `cluster { name: starling, listen: "127.0.0.1:${server.route}", routes: [${others}] }\n`;
  return `server_name: ${server.name}
listen: "127.0.0.1:${server.port}"
http: "127.0.0.1:${server.monitor}"
${vanishingPeers}# Synced before it is acknowledged. With a pause, a server that lost its last messages in a power cut can form a majority without them.
jetstream { store_dir: ${JSON.stringify(folder)}, max_file_store: ${storeBytesMax}, sync_interval: always }
${routes.length > 1 ? cluster : ''}`;
}

/** Hides lines that are the same at every start, or repeated for as long as a server is not ready. */
function isWorthShowing(line: string): boolean {
  return !/\[INF\]|Error trying to connect to route|Healthcheck failed/.test(line);
}

async function readState({ name, monitor }: { readonly name: string; readonly monitor: number }): Promise<NatsServerState> {
  const [jetStream, health] = await Promise.all([ask(monitor, 'jsz'), ask(monitor, 'healthz')]);
  // "JetStream not enabled" (2.10), "stream write error: expected sequence does not match store" (2.15).
  const isStuck = typeof health?.['error'] === 'string' && /not enabled|write error/.test(health['error']);
  return { name, isStuck, meta: jetStream?.['meta_cluster'] as MetaCluster | undefined };
}

/** Undefined while the server does not answer. */
async function ask(monitor: number, page: string): Promise<Readonly<Record<string, unknown>> | undefined> {
  try {
    const answer = await fetch(`http://127.0.0.1:${monitor}/${page}`, { signal: AbortSignal.timeout(monitorTimeoutMs) });
    return parseRecord(await answer.text());
  } catch {
    return undefined;
  }
}
