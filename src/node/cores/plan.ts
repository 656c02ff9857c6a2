import { ConfigError, type Config } from '../../config/config.ts';
import { limits } from '../../config/limits.ts';
import type { Role } from '../../config/settings.ts';

/** How a node is split into processes. The main process runs the log, the actors and the jobs, and one worker runs the projections. */
export interface Plan {
  /** The number of gateway workers. If it is 0, the main process runs the gateway. */
  readonly gateways: number;
  /** The maximum number of PostgreSQL connections for each kind of process. */
  readonly connections: { readonly main: number; readonly projections: number; readonly gateway: number };
}

type Settings = Pick<Config, 'cores' | 'logEngine' | 'natsUrl' | 'databaseUrl' | 'databaseConnections'>;

/**
 * Every gateway subscribes to the whole log and caches its own timelines. More would also exhaust the embedded PostgreSQL's connections.
 */
const gatewaysMax = 8;

/** Connections per process. One is used for LISTEN, and a replay or the projections use up to four. */
const [connectionsMin, connectionsPreferred] = [6, 8];

/**
 * Returns undefined if the node should run as a single process.
 * @throws {ConfigError}
 */
export function planProcesses(settings: Settings): Plan | undefined {
  const { cores = 1, databaseUrl, databaseConnections } = settings;
  if (cores <= 2) return undefined;
  if (!canUseWorkers(settings))
    throw new ConfigError('--cores: with NATS or EventStoreDB a node is one process: start more nodes to use more cores');
  const wanted = gatewaysFor(cores);
  // Do not raise the default for an external server, whose connections may be shared with other applications.
  const all = databaseConnections ?? (databaseUrl === undefined ? (2 + wanted) * connectionsPreferred : limits.databaseConnections);
  const gateways = Math.min(wanted, Math.floor(all / connectionsMin) - 2);
  if (gateways >= 2) {
    const own = Math.min(connectionsPreferred, Math.floor(all / (2 + gateways)));
    return { gateways, connections: { main: own, projections: own, gateway: Math.floor((all - 2 * own) / gateways) } };
  }
  const main = all - connectionsMin;
  return main < limits.databaseConnectionsMin ? undefined : { gateways: 0, connections: { main, projections: connectionsMin, gateway: 0 } };
}

/** Only a standalone node uses workers. A cluster scales by adding nodes. */
export const canUseWorkers = ({ logEngine, natsUrl }: Settings): boolean => logEngine === 'lmdb' && natsUrl === undefined;

export const mainProcessRoles = ({ gateways }: Plan): readonly Role[] => (gateways > 0 ? ['actors'] : ['gateway', 'actors']);

/** Describes the plan for the operator, or returns undefined for two cores or fewer. */
export function describePlan(settings: Settings): string | undefined {
  const { cores = 1 } = settings;
  if (cores <= 2) return undefined;
  const [plan, wanted] = [planProcesses(settings), gatewaysFor(cores)];
  const gateways = plan?.gateways ?? 0;
  const layout = gateways > 0 ? `actors, read models and ${gateways} gateways in separate processes` : 'read models in a separate process';
  const hint = gateways < wanted ? `; ${wanted} gateways need --database-connections ${(2 + wanted) * connectionsMin}` : '';
  return `For ${cores} cores: ${plan ? layout : 'one process'}${hint}`;
}

/** Gateways get half of the cores. The rest are for PostgreSQL, the actors and the projections. */
const gatewaysFor = (cores: number): number => Math.min(gatewaysMax, Math.ceil(cores / 2));
