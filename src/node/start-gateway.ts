import { stopPretenuring } from '../platform/pretenuring.ts';
import type { Config } from '../config/config.ts';
import type { GatewayServices } from '../gateway/context.ts';
import { createErrorMask } from '../gateway/error-mask.ts';
import { createSchema } from '../gateway/graphql/schema.ts';
import { Origins } from '../gateway/http/origins.ts';
import { parseTrustedProxies } from '../config/addresses/trusted-proxies.ts';
import { createGateway } from '../gateway/http/server.ts';
import { PushCounts } from '../gateway/live/push-counts.ts';
import { Throughput } from '../gateway/live/throughput.ts';
import { Operators } from '../gateway/operators.ts';
import { createPostgresAttemptLimits } from '../gateway/attempts/attempt-limits-postgres.ts';
import { createPasswords } from '../gateway/sessions/passwords.ts';
import { createPostgresSessions } from '../gateway/sessions/sessions-postgres.ts';
import { attachWebSocket } from '../gateway/websocket/websocket.ts';
import { subscribeMeters } from '../meters/meter-reports.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { ApiModule, GatewayPorts } from './application.ts';
import { createServerKeys } from '../gateway/sessions/server-keys.ts';

/** Wires up the gateway. This is a separate file so that its many imports can load while PostgreSQL starts. */
export async function startGateway(
  apiModule: ApiModule,
  ports: GatewayPorts,
  config: Config,
  stack: ShutdownStack,
): Promise<{ readonly url: string; readonly services: GatewayServices }> {
  const { log, database, clock, siblings, isBuilt } = ports;
  const sessions = createPostgresSessions({ ...ports, isRevoked: apiModule.isSessionEnded });
  stack.push('sessions', () => sessions.close());
  const throughput = startThroughput(ports, stack);
  const engineServices: GatewayServices = {
    ...ports,
    publicUrl: config.publicUrl,
    logId: log.id,
    namespace: log.namespace,
    logTail: async () => (await log.tail())?.position,
    maskError: createErrorMask(ports),
    operators: new Operators(config.operators, log.namespace, config.formerOperators),
    throughput,
    pushCounts: new PushCounts(ports),
    sessions,
    serverKeys: createServerKeys(config.serverKeys),
    passwords: createPasswords(),
    attempts: createPostgresAttemptLimits({ database, clock, siblings, namespace: log.namespace }),
  };
  const {
    services = engineServices,
    api = apiModule.api,
    routes,
    socketRoute,
    ready = ports.ready,
  } = (await apiModule.start?.(engineServices, ports, config, stack)) ?? {};
  const schema = createSchema(api);
  const trustedProxies = parseTrustedProxies(config.trustedProxies);
  const origins = new Origins(config);
  const gateway = await createGateway(services, {
    schema,
    trustedProxies,
    origins,
    keepAliveMs: config.keepAliveMs,
    stopDelayMs: config.stopDelayMs,
    isDatabaseBusy: () => database.isBusy(),
    isBuilt,
    routes,
    ready,
    attach: (server) => attachWebSocket(server, { path: '/graphql', schema, services, trustedProxies, origins, socketRoute, isBuilt }),
  });
  stack.push('gateway', () => gateway.close());
  const { url } = await gateway.listen(config);
  stopPretenuring();
  return { url, services };
}

/** Does not wait for the subscription, because the rest of the gateway works without reports from other nodes. */
function startThroughput(ports: GatewayPorts, stack: ShutdownStack): Throughput {
  const throughput = new Throughput(ports);
  const reports = subscribeMeters(ports, (report) => throughput.countReport(report));
  reports.catch((error: unknown) =>
    ports.logger.warn({ err: error }, 'cannot subscribe to node reports; the live throughput will be incomplete'),
  );
  stack.push('throughput', async () => {
    throughput.close();
    await reports.then((stop) => stop()).catch(() => undefined);
  });
  return throughput;
}
