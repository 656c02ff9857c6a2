import { ConfigError } from '../../config/config.ts';
import type { Config } from '../../config/config.ts';
import { limits } from '../../config/limits.ts';
import type { Role } from '../../config/settings.ts';

/** How a node is spread over processes. The main one has the log, the actors and the jobs, and one worker has the read models. */
export interface Plan {
  /** Workers that are gateways. With 0, the only gateway is in the main process. */
  readonly gateways: number;
  /** The most connections to PostgreSQL of each process. */
  readonly connections: { readonly main: number; readonly projections: number; readonly gateway: number };
}

type Settings = Pick<Config, 'cores' | 'logEngine' | 'natsUrl' | 'databaseUrl' | 'databaseConnections'>;

/** Each gateway follows the whole log and keeps its own timelines. And with more, the embedded PostgreSQL would run out of connections. */
const gatewaysMax = 8;

/** Of one process. One listens, and a replay or the projections take up to four. */
const [connectionsMin, connectionsAmple] = [6, 8];

/** Undefined: all stays in one process. @throws {ConfigError} */
export function planProcesses(settings: Settings): Plan | undefined {
  const { cores = 1, databaseUrl, databaseConnections } = settings;
  if (cores <= 2) return undefined;
  if (!maySpread(settings))
    throw new ConfigError('--cores: with NATS or EventStoreDB a node is one process: start more nodes to use more cores');
  const wanted = gatewaysFor(cores);
  // Others may need the connections of a server that is not ours.
  const all = databaseConnections ?? (databaseUrl === undefined ? (2 + wanted) * connectionsAmple : limits.databaseConnections);
  const gateways = Math.min(wanted, Math.floor(all / connectionsMin) - 2);
  if (gateways >= 2) {
    const own = Math.min(connectionsAmple, Math.floor(all / (2 + gateways)));
    return { gateways, connections: { main: own, projections: own, gateway: Math.floor((all - 2 * own) / gateways) } };
  }
  const main = all - connectionsMin;
  return main < limits.databaseConnectionsMin ? undefined : { gateways: 0, connections: { main, projections: connectionsMin, gateway: 0 } };
}

/** Systems on servers grow by more nodes. */
export const maySpread = ({ logEngine, natsUrl }: Settings): boolean => logEngine === 'lmdb' && natsUrl === undefined;

export const rolesOfMain = ({ gateways }: Plan): readonly Role[] => (gateways > 0 ? ['actors'] : ['gateway', 'actors']);

/** For the operator; undefined where there is nothing to say. */
export function describePlan(settings: Settings): string | undefined {
  const { cores = 1 } = settings;
  if (cores <= 2) return undefined;
  const [plan, wanted] = [planProcesses(settings), gatewaysFor(cores)];
  const gateways = plan?.gateways ?? 0;
  const apart = gateways > 0 ? `actors, read models and ${gateways} gateways, each in a process` : 'read models in a process of their own';
  const cure = gateways < wanted ? `; ${wanted} gateways need --database-connections ${(2 + wanted) * connectionsMin}` : '';
  return `For ${cores} cores: ${plan ? apart : 'one process'}${cure}`;
}

/** The other half is for PostgreSQL, the actors and the read models. */
const gatewaysFor = (cores: number): number => Math.min(gatewaysMax, Math.ceil(cores / 2));
