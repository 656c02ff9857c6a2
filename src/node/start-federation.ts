import { createPublicKey } from 'node:crypto';
import type { Config } from '../config/config.ts';
import { FederationClient } from '../network/federation/protocol/client.ts';
import { loadServerKey } from '../network/federation/server/identity.ts';
import { isFederating, type Federation, type FederatingServices } from '../network/federation/server/services.ts';
import type { OutboundGate } from '../network/instance/outbound/gate.ts';
import type { NetworkServices } from '../network/model/context.ts';
import type { Internet } from '../platform/http/internet.ts';
import type { GatewayPorts } from './application.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import { limits } from '../config/limits.ts';
import { Authenticator } from '../network/federation/inbox/authenticator.ts';
import { MinuteCounter } from '../network/federation/server/minute-counter.ts';
import { publishers, reactions, tasks } from '../network/federation/registry.ts';
import { startEnforcingRules, startRefreshingRules } from '../network/federation/domains/enforce.ts';
import { DomainRules } from '../network/federation/domains/rules.ts';
import { beginDelivering } from '../network/federation/outbox/checkpoint.ts';
import { startCollector } from '../network/federation/outbox/collector.ts';
import { OutboxSender } from '../network/federation/outbox/sender.ts';
import { startTaskWorker } from '../network/federation/tasks/worker.ts';
import { createLookups } from '../network/federation/lookup/service.ts';
import type { Fediverse } from '../network/model/fediverse.ts';
import { startExpiry } from '../network/federation/expiry/expire.ts';
import { measureBacklog } from '../network/federation/peers/monitoring.ts';

type Ports = GatewayPorts & { readonly outbound: OutboundGate; readonly internet: Internet };

/** Adds federation to a gateway's services. Its workers call use cases, so it starts after everything else. */
export async function startFederation(local: NetworkServices, ports: Ports, config: Config, stack: ShutdownStack): Promise<void> {
  const origin = config.publicUrl!;
  const { privateKey, commit } = await loadServerKey(local, origin);
  const domains = await new DomainRules(ports.log).refresh();
  const client = new FederationClient({
    clock: ports.clock,
    internet: ports.internet,
    privateOrigins: config.federationOrigins,
    origin,
    privateKey,
    isOpen: async () => isFederating(local) && (await ports.outbound.isOpen()),
    allowsHost: (host) => domains.allows(host),
  });
  stack.push('federation client', async () => client.close());

  const federation: Federation = {
    origin,
    publicKeyPem: createPublicKey(privateKey).export({ type: 'spki', format: 'pem' }).toString(),
    firstCommit: commit,
    client,
    domains,
    wakeUps: new EventTarget(),
    authenticator: new Authenticator(client, ports.clock),
    newAccounts: new MinuteCounter(ports.clock, limits.remoteAccountsPerMinuteMax),
  };
  const services = Object.assign(local, { federation });
  const fediverse: Fediverse = { isActive: () => isFederating(services), ...createLookups(services) };
  Object.assign(services, { fediverse });
  if (services.membersOnly.isOn) ports.logger.warn({}, 'federation is paused while the site is members-only');

  await beginDelivering(services);
  stack.push('domain rules', startRefreshingRules(services));
  if (services.siblings?.isFirst ?? true) startWorkers(services, ports.outbound, config, stack);
}

function startWorkers(services: FederatingServices, outbound: OutboundGate, config: Config, stack: ShutdownStack): void {
  const stopMeasuring = measureBacklog(services);
  stack.push('federation metrics', async () => stopMeasuring());
  stack.push('enforcement of domain rules', startEnforcingRules(services));
  stack.push('expiry of remote content', startExpiry(services, config.remoteContentDays));
  stack.push('collection of activities', startCollector(services, publishers, reactions));
  stack.push('delivery of activities', new OutboxSender(services, outbound, publishers).start());
  const worker = startTaskWorker(services, outbound, tasks);
  stack.push('federation tasks', () => {
    // Interrupts their fetches.
    services.federation.client.close();
    return worker.stop();
  });
}
