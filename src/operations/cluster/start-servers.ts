import { rm } from 'node:fs/promises';
import type { Clock } from '../../platform/clock.ts';
import { narrowEnvironment, readProgramSearch, type Config } from '../../config/config.ts';
import { postgresFolder, type DataDirectory } from '../../platform/disk/data-directory.ts';
import { openLivenessSocket, waitUntilClosed } from '../../platform/disk/liveness-socket.ts';
import { ensureSiteKey } from '../../platform/disk/site-key-file.ts';
import type { Logger } from '../../platform/logger.ts';
import type { ShutdownStack } from '../../node/shutdown-stack.ts';
import { startEmbeddedPostgres } from '../../projections/postgres/embedded/server.ts';
import { systemRandom } from '../../platform/random.ts';
import { superviseNatsHealth } from './nats-health.ts';
import { configureNatsServers } from './nats-servers.ts';
import { superviseProcesses, type Supervisor } from './processes.ts';
import type { PidFiles } from './orphans.ts';
import type { ClusterOutput } from './output.ts';

export interface SharedServers {
  /** Runs the NATS servers, and can run more programs. */
  readonly processes: Supervisor;
  readonly natsUrl: string;
  readonly databaseUrl: string;
  /** Environment variables that connect a node to these servers. */
  readonly env: NodeJS.ProcessEnv;
}

/** The time that killed NATS servers get to exit. */
const natsExitMs = 5_000;

/** Starts the servers that all nodes share: PostgreSQL, and the NATS servers that replicate the log. */
export async function startSharedServers(
  config: Config,
  natsServer: { readonly path: string; readonly ports: readonly number[] },
  ports: { directory: DataDirectory; started: PidFiles; output: ClusterOutput; clock: Clock; logger: Logger; signal: AbortSignal },
  stack: ShutdownStack,
): Promise<SharedServers> {
  const { directory, output, clock } = ports;
  output.print('Starting PostgreSQL …');
  const postgres = await startEmbeddedPostgres({ ...ports, directory: directory.inside(postgresFolder), environment: readProgramSearch() });
  stack.push('PostgreSQL', () => postgres.stop());
  const { host, user, database } = postgres.connection;
  output.print(`${output.bold('postgresql')} runs with pid ${postgres.pid()}`);

  const inherited = [await claimNatsStores(directory, clock, stack)];
  const processes = superviseProcesses(ports);
  stack.push('processes', () => processes.stop());
  const { environment } = narrowEnvironment([]);
  const nats = await configureNatsServers(natsServer.path, { directory: directory.path, ports: natsServer.ports, env: environment });
  for (const program of nats.programs) processes.start({ ...program, inherited });
  void superviseNatsHealth(nats, processes, clock, ports.signal);

  const natsUrl = nats.urls.join(',');
  const databaseUrl = `postgresql:///${database}?user=${user}&host=${encodeURIComponent(host)}&port=5432`;
  const env = {
    ...environment,
    NATS_URL: natsUrl,
    DATABASE_URL: databaseUrl,
    STARLING_LOG: 'jetstream',
    STARLING_NATS_SYNC_INTERVAL: 'always',
    STARLING_LOG_REPLICAS: String(natsServer.ports.length),
    STARLING_SITE_KEY: await ensureSiteKey(config.siteKey ?? { directory: directory.path }, systemRandom),
    STARLING_LABEL: config.label,
    STARLING_LOG_LEVEL: config.logLevel,
  };
  return { processes, natsUrl, databaseUrl, env };
}

/** nats-server does not lock its store, and pid files cannot find the orphans of another container. Returns a descriptor to inherit. */
async function claimNatsStores(directory: DataDirectory, clock: Clock, stack: ShutdownStack): Promise<number> {
  const path = directory.inside('lock.nats.sock');
  if (!(await waitUntilClosed(path, clock, natsExitMs)))
    throw new Error(
      `${directory.path} is in use by NATS servers that Starling cannot stop, probably in another container: stop them first`,
    );
  const socket = await openLivenessSocket(path);
  stack.push('lock of the NATS stores', () => {
    socket.close();
    return rm(path, { force: true });
  });
  return socket.descriptor;
}
