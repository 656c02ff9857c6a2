import { freePorts } from '../../src/operations/cluster/free-ports.ts';
import { gql } from '../../test/support/graphql-client.ts';
import type { System, Testbed, UserSession } from '../testbed.ts';
import { deliverAll, signActivity } from './remote-servers.ts';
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

/** Stays below the number of keys that a gateway fetches at once. */
const setupConnections = 48;

/** Starts a system with the data set, and creates its remote follows through the inbox. */
export async function startFederatedSite(testbed: Testbed, { peers, users }: RemoteServers): Promise<FederatedSite> {
  const port = String((await freePorts(1))[0]);
  const origin = `http://127.0.0.1:${port}`;
  const started = await testbed.startSystem('federation', {
    STARLING_PORT: port,
    STARLING_PUBLIC_URL: origin,
    STARLING_FEDERATION: 'true',
    STARLING_FEDERATION_ORIGINS: peers.map((peer) => peer.origin).join(),
    STARLING_INTERNET_ACCESS: 'none',
    STARLING_TRUST_PROXY: '127.0.0.1',
    STARLING_RATES: 'off',
  });
  const system = { ...started, caughtUp: () => started.caughtUp().then(() => started.call('delivered', undefined)) };
  await system.call('importFiles', { ...testbed.input, inFlight: testbed.sizes.commandsInFlight });
  await system.caughtUp();
  const [first, ...others] = await system.call('openSessions', {});
  const celebrity = first!;
  const actor = `${origin}/users/${celebrity.handle}`;

  testbed.progress('federation: remote users follow');
  const follows = users.map((user) => signActivity(origin, user, 'Follow', actor));
  await deliverAll(origin, follows, setupConnections);

  testbed.progress('federation: following remote users');
  const followed = users.slice(0, peers.length);
  for (const { handle } of followed)
    await gql(origin, 'mutation ($handle: String!) { follow(input: { handle: $handle }) { position } }', { handle }, celebrity.token);
  const accepts = followed.map((user) => signActivity(origin, user, 'Accept', { type: 'Follow', actor, object: user.uri }));
  await deliverAll(origin, accepts, setupConnections);
  await system.caughtUp();
  await system.settle();
  return { system, origin, peers, users, celebrity, tokens: others.map(({ token }) => token) };
}
