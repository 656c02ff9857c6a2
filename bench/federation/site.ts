import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import type { System, Testbed, UserSession } from '../testbed.ts';
import type { RemoteServers } from './remote-servers.ts';

export interface FederatedSite extends RemoteServers {
  /** Its `caughtUp` also waits for deliveries. */
  readonly system: System;
  readonly origin: string;
  /** Every remote user follows this local one, who follows the first user of each server. */
  readonly celebrity: UserSession;
  /** The sessions of the other local users. */
  readonly tokens: readonly string[];
}

/** Starts a system with the data set and the remote users. */
export async function startFederatedSite(testbed: Testbed, { peers, users }: RemoteServers): Promise<FederatedSite> {
  const port = String((await freePorts(1))[0]);
  const origin = `http://127.0.0.1:${port}`;
  const started = await testbed.startSystem('federation', {
    STARLING_PORT: port,
    STARLING_PUBLIC_URL: origin,
    STARLING_FEDERATION: 'true',
    STARLING_FEDERATION_ORIGINS: peers.map((peer) => peer.origin).join(),
    STARLING_INTERNET_ACCESS: 'none',
    STARLING_RATES: 'off',
  });
  const system = { ...started, caughtUp: () => started.caughtUp().then(() => started.call('delivered', undefined)) };
  await system.call('importFiles', { ...testbed.input, inFlight: testbed.sizes.commandsInFlight });
  await system.caughtUp();
  const [first, ...others] = await system.call('openSessions', {});
  const celebrity = first!;

  testbed.progress('federation: adding remote users');
  await system.call('addRemoteFollowers', {
    handle: celebrity.handle,
    documents: users.map(({ document }) => document),
    mutual: peers.length,
  });
  await system.caughtUp();
  await system.settle();
  return { system, origin, peers, users, celebrity, tokens: others.map(({ token }) => token) };
}
