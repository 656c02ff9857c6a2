import { createPublicKey } from 'node:crypto';
import { FederationClient } from '../../network/federation/protocol/client.ts';
import { loadServerKey } from '../../network/federation/server/identity.ts';
import { isFederating, type Federation } from '../../network/federation/server/services.ts';
import { limits } from '../../config/limits.ts';
import { Authenticator } from '../../network/federation/inbox/authenticator.ts';
import { MinuteCounter } from '../../network/federation/server/minute-counter.ts';
import { domainRulesSetting } from '../../network/federation/stores/domains/rules.ts';
import { createLookups } from '../../network/federation/activities/lookup/service.ts';
import { Budgets } from '../../network/federation/stores/budgets/budgets.ts';
import type { JobServices } from '../../network/model/jobs/job.ts';
import { internetFor, type Wiring } from './wiring.ts';

/** Adds two services: `federation` is for federation's own code, and `fediverse` is the small interface that use cases call. */
export async function addFederation({ ports, config, stack }: Wiring, local: JobServices): Promise<void> {
  const origin = config.publicUrl!;
  const { privateKey, commit } = await loadServerKey(local, origin);
  // Until the rules are loaded they allow nobody, and enforcing that would suspend every remote account.
  await local.settings.refresh(domainRulesSetting);
  const client = new FederationClient({
    clock: ports.clock,
    internet: internetFor('federation', config),
    privateOrigins: config.federationOrigins,
    origin,
    privateKey,
    isOpen: async () => isFederating(local) && (await local.outbound.isOpen()),
    allowsHost: (host) => federation.domains.allows(host),
  });
  stack.push('federation client', async () => client.close());

  const federation: Federation = {
    origin,
    publicKeyPem: createPublicKey(privateKey).export({ type: 'spki', format: 'pem' }),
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
  Object.assign(services, { fediverse: createLookups(services) });
  if (services.membersOnly.isOn) ports.logger.warn({}, 'federation is paused while the site is members-only');
}
