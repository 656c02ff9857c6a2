import type { Clock } from '../../platform/clock.ts';
import { narrowEnvironment, readProgramSearch, type Config } from '../../config/config.ts';
import { postgresFolder, type DataDirectory } from '../../platform/disk/data-directory.ts';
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

  const processes = superviseProcesses(ports);
  stack.push('processes', () => processes.stop());
  const { environment } = narrowEnvironment([]);
  const nats = await configureNatsServers(natsServer.path, { directory: directory.path, ports: natsServer.ports, env: environment });
  for (const program of nats.programs) processes.start(program);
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
