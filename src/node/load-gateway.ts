import { understoodBy, type MembersView } from '../actors/cluster/members.ts';
import type { Config } from '../config/config.ts';
import { readProjectionStatuses } from '../projections/runner/statuses.ts';
import type { Application, GatewayPorts } from './application.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import { watchInitialBuild } from '../projections/runner/initial-build.ts';
import { limits } from '../config/limits.ts';

/** Imports the gateway's modules, which are the slowest to load, and returns a function that starts it. */
export async function loadGateway(application: Application) {
  const [{ startGateway }, apiModule] = await Promise.all([import('./start-gateway.ts'), application.loadApi()]);
  return (ports: Omit<GatewayPorts, 'cluster'> & { readonly membership: MembersView }, config: Config, stack: ShutdownStack) => {
    const { membership, transport, database, log } = ports;
    const cluster = {
      nodes: () => membership.members(),
      understands: understoodBy(membership),
      transport: transport.name,
      eventLog: config.logEngine,
      projections: () => readProjectionStatuses(database, log, application.projections),
    };
    const isBuilt = watchInitialBuild(ports, application.projections[0], limits.caughtUpTimeoutMs);
    // This spares the first request the check.
    void isBuilt();
    return startGateway(apiModule, { ...ports, cluster, isBuilt }, config, stack);
  };
}
