import { createPublicKey } from 'node:crypto';
import type { Config } from '../config/config.ts';
import { FederationClient } from '../network/federation/protocol/client.ts';
import { loadServerKey } from '../network/federation/server/identity.ts';
import { isFederating } from '../network/federation/server/services.ts';
import type { Federation } from '../network/federation/server/services.ts';
import type { OutboundGate } from '../network/instance/outbound/gate.ts';
import type { NetworkServices } from '../network/model/context.ts';
import type { Internet } from '../platform/http/internet.ts';
import type { GatewayPorts } from './application.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

type Ports = GatewayPorts & { readonly outbound: OutboundGate; readonly internet: Internet };

/** Adds federation to a gateway's services. Its workers call use cases, so it starts after everything else. */
export async function startFederation(local: NetworkServices, ports: Ports, config: Config, stack: ShutdownStack): Promise<void> {
  const origin = config.publicUrl!;
  const privateKey = await loadServerKey(local, origin);
  const client = new FederationClient({
    clock: ports.clock,
    internet: ports.internet,
    privateOrigins: config.federationOrigins,
    origin,
    privateKey,
    isOpen: async () => isFederating(local) && (await ports.outbound.isOpen()),
    allowsHost: () => true,
  });
  stack.push('federation client', async () => client.close());

  const federation: Federation = {
    origin,
    publicKeyPem: createPublicKey(privateKey).export({ type: 'spki', format: 'pem' }).toString(),
    client,
  };
  const services = Object.assign(local, { federation });
  if (services.membersOnly.isOn) ports.logger.warn({}, 'federation is paused while the site is members-only');
}
