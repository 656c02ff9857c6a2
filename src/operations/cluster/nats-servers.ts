import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { folderBytes, freeBytes } from '../../platform/disk/disk-space.ts';
import { parseRecord } from '../../platform/json.ts';
import { freePorts } from './free-ports.ts';
import { assessNatsHealth, type MetaCluster, type NatsServerState, type SupervisedServers } from './nats-health.ts';
import type { Program } from './processes.ts';

const monitorTimeoutMs = 2_000;

/**
 * NATS settings that detect an unreachable server in about 5 s. With the defaults, its peers keep sending to it for up to 90 s and take
 * longer to readmit it.
 */
export const failureDetectionConfig = 'ping_interval: "2s"\nping_max: 2\nwrite_deadline: "2s"\n';

/** A server that ran out of disk space is restarted only when this much is free again. */
const freeBytesMin = 100 * 1024 * 1024;

export interface NatsServers extends SupervisedServers {
  readonly urls: readonly string[];
  readonly programs: readonly Program[];
}

/**
 * Returns the number of servers with a log in this directory, or undefined if there are none. The number must never change: a standalone
 * server deletes its log when it joins a cluster, and one server of three cannot run alone.
 */
export function countNatsServers(directory: string): 1 | 3 | undefined {
  if (existsSync(join(directory, 'nats-2'))) return 3;
  return existsSync(join(directory, 'nats-1')) ? 1 : undefined;
}

/** Configures a JetStream server or cluster on loopback, with its storage under `directory`. `ports` are the client ports. */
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
      // Allow the log's current size plus a quarter of the free space, because three servers and PostgreSQL share the disk. The default
      // limit is three quarters of the space that is free at startup, and the existing log counts against it, so a large log could not grow
      // after a restart.
      const storeBytesMax = (await folderBytes(folder)) + Math.floor((await freeBytes(folder)) / 4);
      await writeFile(file, renderConfig(server, folder, storeBytesMax, routes), { mode: 0o600 });
      return { name: server.name, command: binary, args: ['-c', file], env, shows: isWorthShowing };
    }),
  );
  return {
    urls: ports.map((port) => `nats://127.0.0.1:${port}`),
    names: servers.map(({ name }) => name),
    programs,
    health: async () => assessNatsHealth(await Promise.all(servers.map(readState))),
    hasFreeSpace: async () => (await freeBytes(directory)) >= freeBytesMin,
  };
}

function renderConfig(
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
${failureDetectionConfig}# Sync before acknowledging. Otherwise a server that lost messages in a power failure can form a majority without them.
jetstream { store_dir: ${JSON.stringify(folder)}, max_file_store: ${storeBytesMax}, sync_interval: always }
${routes.length > 1 ? cluster : ''}`;
}

/** Hides lines that are the same at every start, or repeated for as long as a server is not ready. */
function isWorthShowing(line: string): boolean {
  return !/\[INF\]|Error trying to connect to route|Healthcheck failed/.test(line);
}

async function readState({ name, monitor }: { readonly name: string; readonly monitor: number }): Promise<NatsServerState> {
  const [jetStream, health] = await Promise.all([fetchMonitorPage(monitor, 'jsz'), fetchMonitorPage(monitor, 'healthz')]);
  // "JetStream not enabled" (2.10), "stream write error: expected sequence does not match store" (2.15).
  const isStuck = typeof health?.['error'] === 'string' && /not enabled|write error/.test(health['error']);
  return { name, isStuck, meta: jetStream?.['meta_cluster'] as MetaCluster | undefined };
}

/** Returns undefined if the server does not respond. */
async function fetchMonitorPage(monitor: number, page: string): Promise<Readonly<Record<string, unknown>> | undefined> {
  try {
    const response = await fetch(`http://127.0.0.1:${monitor}/${page}`, { signal: AbortSignal.timeout(monitorTimeoutMs) });
    return parseRecord(await response.text());
  } catch {
    return undefined;
  }
}
