import { appendFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findNatsServer } from '../src/operations/cluster/nats-server-binary.ts';
import { failureDetectionConfig } from '../src/operations/cluster/nats-servers.ts';
import { findPostgresBinaries } from '../src/projections/postgres/embedded/binaries.ts';
import { initializeCluster } from '../src/projections/postgres/embedded/data-files.ts';
import type { LabProcess } from './lab-process.ts';
import type { HostRole, LabHost, LabNetwork } from './network.ts';

export const starling = fileURLToPath(new URL('../bin/starling.js', import.meta.url));
const startMs = 90_000;

/** All servers of a system, each on its host. */
export interface LabServers {
  /** The gateway URLs. */
  readonly urls: readonly string[];
  /** The environment variables that connect a node to the cluster. */
  readonly env: NodeJS.ProcessEnv;
  readonly nodes: readonly { readonly process: LabProcess; readonly metricsUrl: string }[];
  /** Kills all processes on a host with SIGKILL. */
  killAll(host: LabHost): void;
  /** Restarts the host's processes, or starts a node on a spare host. */
  startAll(host: LabHost): Promise<void>;
}

export async function startServers(
  network: LabNetwork,
  { folder, label, onProgress }: { folder: string; label: string; onProgress: (what: string) => void },
): Promise<LabServers> {
  const hostsOf = (...roles: HostRole[]) => network.hosts.filter(({ role }) => roles.includes(role));
  onProgress('starting PostgreSQL and NATS');
  const [databaseUrl, nats] = await Promise.all([
    startPostgres(network, hostsOf('db')[0]!, join(folder, 'postgres')),
    startNats(network, hostsOf('nats'), folder),
  ]);
  const natsUrls = nats.urls;
  const env = {
    DATABASE_URL: databaseUrl,
    NATS_URL: natsUrls.join(','),
    STARLING_LOG: 'jetstream',
    STARLING_NATS_SYNC_INTERVAL: 'always',
    STARLING_LABEL: label,
    STARLING_RATES: 'off',
    STARLING_INTERNET_ACCESS: 'none',
    STARLING_LOG_LEVEL: 'warn',
  };
  const nodes: { process: LabProcess; metricsUrl: string }[] = [];
  const urls: string[] = [];

  async function startNode(host: LabHost): Promise<void> {
    const [port, metricsPort] = [await network.port(8080), await network.port(9464)];
    const role = host.role === 'projector' ? 'projections' : host.role;
    const at = ['--data', join(folder, `${host.name}-${nodes.length}`), '--host', host.ip, '--metrics-port', String(metricsPort)];
    const command = [process.execPath, starling, 'start', '--roles', role, ...at, ...(role === 'gateway' ? ['--port', String(port)] : [])];
    const node = network.start(host, host.name, command, env);
    nodes.push({ process: node, metricsUrl: `http://${host.ip}:${metricsPort}/metrics` });
    if (role === 'gateway') urls.push(`http://${host.ip}:${port}`);
    await node.waitForOutput(/is ready/, startMs);
  }

  onProgress('starting the nodes');
  // Gateways become ready only after the other nodes.
  await Promise.all(hostsOf('actors', 'projector').map(startNode));
  await Promise.all(hostsOf('gateway').map(startNode));
  // The clients run on other hosts, which a new site does not admit.
  const opening = network.start(hostsOf('gateway')[0]!, 'registration', [process.execPath, starling, 'registration', 'open'], env);
  await opening.waitForOutput(/Registration is/, startMs);
  return {
    urls,
    env,
    nodes,
    killAll(host) {
      for (const process of [...nodes.map((node) => node.process), ...nats.servers.values()])
        if (process.host.name === host.name) process.kill();
    },
    startAll: async (host) => void (await (host.role === 'nats' ? nats.start(host) : startNode(host))),
  };
}

async function startPostgres(network: LabNetwork, host: LabHost, folder: string): Promise<string> {
  const cluster = join(folder, 'cluster');
  await mkdir(folder, { recursive: true });
  const binaries = await findPostgresBinaries(process.env);
  await initializeCluster(binaries, cluster);
  await appendFile(join(cluster, 'pg_hba.conf'), 'host all all 10.0.0.0/8 trust\n');
  const port = await network.port(5432);
  const settings = {
    listen_addresses: host.ip,
    port,
    unix_socket_directories: folder,
    max_connections: 200,
    shared_buffers: '128MB',
    jit: 'off',
  };
  const options = Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
  // PostgreSQL refuses to run as root.
  const asUser = process.getuid?.() === 0 ? ['unshare', '--user', '--map-user=1000', '--map-group=1000', '--'] : [];
  const server = network.start(host, 'postgresql', [...asUser, binaries.postgres, '-D', cluster, ...options], { LC_ALL: 'C', TZ: 'UTC' });
  await server.waitForOutput(/ready to accept connections/, startMs);
  return `postgresql://starling@${host.ip}:${port}/postgres`;
}

interface NatsServers {
  readonly urls: readonly string[];
  readonly servers: ReadonlyMap<string, LabProcess>;
  start(host: LabHost): Promise<LabProcess>;
}

async function startNats(network: LabNetwork, hosts: readonly LabHost[], folder: string): Promise<NatsServers> {
  const found = findNatsServer(process.env);
  if ('problem' in found) throw new Error(`${found.problem}: run "node scripts/nats-server.ts" to download one`);
  const addresses = await Promise.all(
    hosts.map(async ({ ip }) => ({ ip, port: await network.port(4222), route: await network.port(6222) })),
  );
  const routes = addresses.map(({ ip, route }) => `"nats://${ip}:${route}"`).join(', ');
  const servers = new Map<string, LabProcess>();
  const start = async (host: LabHost): Promise<LabProcess> => {
    const { ip, port, route } = addresses[hosts.indexOf(host)]!;
    const store = join(folder, host.name);
    await mkdir(store, { recursive: true });
    const cluster = hosts.length === 1 ? '' : `cluster { name: lab, listen: "${ip}:${route}", routes: [${routes}] }\n`;
    const jetstream = `jetstream { store_dir: ${JSON.stringify(store)}, max_file_store: 4GB, sync_interval: always }`;
    await writeFile(
      `${store}.conf`,
      `server_name: ${host.name}\nlisten: "${ip}:${port}"\n${failureDetectionConfig}${jetstream}\n${cluster}`,
    );
    const server = network.start(host, host.name, [found.path, '-c', `${store}.conf`]);
    servers.set(host.name, server);
    await server.waitForOutput(/Server is ready/, startMs);
    return server;
  };
  await Promise.all(hosts.map(start));
  return { urls: addresses.map(({ ip, port }) => `nats://${ip}:${port}`), servers, start };
}
