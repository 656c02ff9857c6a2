import type { MembersView } from '../actors/cluster/members.ts';
import type { Config } from '../config/config.ts';
import { readProjectionStatuses } from '../projections/runner/statuses.ts';
import type { Application, GatewayPorts } from './application.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

/** Loads the modules of a gateway, which take longest of all. Returns what starts it. */
export async function loadGateway(application: Application) {
  const [{ startGateway }, face] = await Promise.all([import('./start-gateway.ts'), application.loadApi()]);
  return (ports: Omit<GatewayPorts, 'cluster'> & { readonly membership: MembersView }, config: Config, stack: ShutdownStack) => {
    const { membership, transport, database, log } = ports;
    const cluster = {
      nodes: () => membership.members(),
      understands: (generation: number) => generation <= membership.understood().events,
      transport: transport.name,
      eventLog: config.logEngine,
      projections: () => readProjectionStatuses(database, log, application.projections),
    };
    return startGateway(face, { ...ports, cluster }, config, stack);
  };
}
