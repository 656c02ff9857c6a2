import { once } from 'node:events';
import { connect } from 'node:net';
import { join } from 'node:path';
import { readProgramSearch, type Config } from '../../config/config.ts';
import { limits } from '../../config/limits.ts';
import { versionMin } from '../../events/jetstream/server-version.ts';
import type { ShutdownStack } from '../../node/shutdown-stack.ts';
import { openDataDirectory } from '../../platform/disk/data-directory.ts';
import { readSiteKey } from '../../platform/disk/site-key-file.ts';
import { freePorts } from '../cluster/free-ports.ts';
import { findLocalCluster, writeLocalCluster, type LocalCluster } from '../cluster/local-cluster.ts';
import { findNatsServer } from '../cluster/nats-server-binary.ts';
import { countNatsServers } from '../cluster/nats-servers.ts';
import { openPidFiles } from '../cluster/orphans.ts';
import { startSharedServers } from '../cluster/start-servers.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import type { LogPorts } from './log-address.ts';
import { givenSettings, type SystemLocation } from './system-location.ts';

const pollMs = 50;

/**
 * Locks the directory of a `starling cluster`, and runs its NATS and PostgreSQL servers without any node until `stack` stops. A new cluster
 * gets one NATS server for each replica.
 * @throws {DirectoryInUse}
 */
export async function startClusterServers(path: string, config: Config, ports: LogPorts, stack: ShutdownStack): Promise<SystemLocation> {
  const count = countNatsServers(path) ?? config.logReplicas ?? 3;
  const binary = findNatsServer(readProgramSearch(), count === 1 ? versionMin : undefined);
  if (!('path' in binary))
    throw new OperationFailed('NO_NATS_SERVER', `${binary.problem}: install nats-server, or set STARLING_NATS_SERVER to its path`);
  const directory = await openDataDirectory(path);
  stack.push('directory of the cluster', () => directory.release());
  const started = await openPidFiles(directory.inside('processes'), ports.clock);
  await started.killOrphans();

  const natsPorts = await freePorts(count);
  const stopping = new AbortController();
  const output = { print: (line: string) => ports.logger.info({}, line), bold: String, dim: String };
  const { siteKey: hex } = givenSettings(config);
  const { natsUrl, databaseUrl } = await startSharedServers(
    { ...config, siteKey: hex === undefined ? undefined : { hex } },
    { path: binary.path, ports: natsPorts },
    { ...ports, directory, started, output, signal: stopping.signal },
    stack,
  );
  stack.push('supervision of NATS', async () => stopping.abort());
  // The file also keeps `starling start` from creating an empty log in this directory.
  const { url = `http://${config.host}:${config.port}` } = (await findLocalCluster(path)) ?? {};
  await writeLocalCluster(path, { url, natsUrl, databaseUrl });
  for (const port of natsPorts) await waitUntilListening(port, ports);
  return locateCluster(path, { natsUrl, databaseUrl }, config);
}

async function waitUntilListening(port: number, { clock }: LogPorts): Promise<void> {
  const deadline = clock.monotonicMs() + limits.localNatsStartMs;
  while (clock.monotonicMs() < deadline) {
    const socket = connect(port, '127.0.0.1');
    const isListening = await once(socket, 'connect').then(Boolean, () => false);
    socket.destroy();
    if (isListening) return;
    await clock.sleep(pollMs);
  }
  throw new OperationFailed('NO_NATS_SERVER', 'a NATS server of the cluster did not start: add --log-level info to see its output');
}

export async function locateCluster(
  directory: string,
  { natsUrl, databaseUrl }: Omit<LocalCluster, 'url'>,
  config: Config,
): Promise<SystemLocation> {
  const servers = natsUrl.split(',');
  return {
    log: { engine: 'jetstream', space: 'starling', servers, files: {}, replicas: servers.length },
    databaseUrl,
    media: { folder: join(directory, 'media') },
    siteKey: (await readSiteKey({ directory })) ?? givenSettings(config).siteKey,
  };
}
