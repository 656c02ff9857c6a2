import { createPublicKey } from 'node:crypto';
import type { Config } from '../../config/config.ts';
import { FederationClient } from '../../network/federation/protocol/client.ts';
import { loadServerKey } from '../../network/federation/server/identity.ts';
import { isFederating, type Federation } from '../../network/federation/server/services.ts';
import type { OutboundGate } from '../../network/instance/outbound/gate.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import type { Internet } from '../../platform/http/internet.ts';
import type { GatewayPorts } from '../application.ts';
import type { ShutdownStack } from '../shutdown-stack.ts';
import { limits } from '../../config/limits.ts';
import { Authenticator } from '../../network/federation/inbox/authenticator.ts';
import { MinuteCounter } from '../../network/federation/server/minute-counter.ts';
import { domainRulesSetting } from '../../network/federation/stores/domains/rules.ts';
import { createLookups } from '../../network/federation/activities/lookup/service.ts';
import type { Fediverse } from '../../network/model/ports/fediverse.ts';
import { Budgets } from '../../network/federation/stores/budgets/budgets.ts';

type Ports = GatewayPorts & { readonly outbound: OutboundGate; readonly internet: Internet };

/** Adds federation to a gateway's services. Its client and lookups call use cases, so it starts after the other services. */
export async function startFederation(local: NetworkServices, ports: Ports, config: Config, stack: ShutdownStack): Promise<void> {
  const origin = config.publicUrl!;
  const { privateKey, commit } = await loadServerKey(local, origin);
  // Until the rules are loaded they allow nobody, and enforcing that would suspend every remote account.
  await local.settings.refresh(domainRulesSetting);
  const client = new FederationClient({
    clock: ports.clock,
    internet: ports.internet,
    privateOrigins: config.federationOrigins,
    origin,
    privateKey,
    isOpen: async () => isFederating(local) && (await ports.outbound.isOpen()),
    allowsHost: (host) => federation.domains.allows(host),
  });
  stack.push('federation client', async () => client.close());

  const federation: Federation = {
    origin,
    publicKeyPem: createPublicKey(privateKey).export({ type: 'spki', format: 'pem' }).toString(),
    firstCommit: commit,
    client,
    get domains() {
      return local.settings.current(domainRulesSetting);
    },
    wakeUps: new EventTarget(),
    authenticator: new Authenticator(client, ports.clock),
    budgets: new Budgets(local, config.federationBudgetMb),
    followerSyncs: new MinuteCounter(ports.clock, limits.followerSyncsPerMinuteMax),
    newAccounts: new MinuteCounter(ports.clock, limits.remoteAccountsPerMinuteMax),
  };
  const services = Object.assign(local, { federation });
  const fediverse: Fediverse = { isActive: () => isFederating(services), ...createLookups(services) };
  Object.assign(services, { fediverse });
  if (services.membersOnly.isOn) ports.logger.warn({}, 'federation is paused while the site is members-only');
}
