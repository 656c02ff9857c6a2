import { PeerGroup } from '../peers/start.ts';
import type { CountingServer } from '../measure/server.ts';
import type { System, Testbed } from '../testbed.ts';
import { Audience } from './audience.ts';
import { fullMix, Requests, writeMix } from './requests.ts';
import { SiteClient } from './site-client.ts';
import type { SiteData } from './site-data.ts';

/** Starling and its peers, with the same data and sessions. */
export interface Sites extends Readonly<Record<'starling' | 'sql' | 'redis', SiteClient>> {
  readonly system: System;
  readonly data: SiteData;
  readonly audience: Audience;
  /** The source of the requests that all sides receive before a measurement. */
  readonly preparation: Requests;
  stop(): Promise<void>;
}

/** Uses a system of its own, because other scenarios change the data of the shared one and warm its caches. */
export async function startSites(testbed: Testbed): Promise<Sites> {
  const peers = new PeerGroup(testbed);
  let system = await testbed.startSystem('traffic');
  const stop = async () => void (await Promise.all([peers.stop(), system.stop()]));
  try {
    const { data, tokens } = await fillSite(testbed, system);
    // The import leaves every user's actor in memory.
    system = await system.restart();
    const sessions = data.users.map(({ id, handle }) => ({ user: id, token: tokens.get(handle)! }));
    const [sql, redis] = await Promise.all(
      (['site-sql', 'site-redis'] as const).map((name) =>
        peers.start(name, (child, directory) => child.call('startSite', { name, directory, data: { ...data, sessions } })),
      ),
    );
    await system.settle();

    const audience = new Audience(data);
    const clientOf = (server: CountingServer) => new SiteClient(testbed, server, new Requests(data, audience, 3), tokens);
    const clients = { starling: clientOf(system), sql: clientOf(sql!), redis: clientOf(redis!) };
    const preparation = new Requests(data, audience, 4);
    return { ...clients, preparation, system, data, audience, stop };
  } catch (cause) {
    await stop();
    throw cause;
  }
}

/** Fills an empty system, and restarts it. Its regulars have visited, and its code for writes is warm. */
export async function prepareSite(testbed: Testbed, empty: System): Promise<{ system: System; client: SiteClient }> {
  const { data, tokens } = await fillSite(testbed, empty);
  const system = await empty.restart();
  const audience = new Audience(data);
  const client = new SiteClient(testbed, system, new Requests(data, audience, 3), tokens);
  const visits = audience.regulars.map((user) => client.requests.create('home', user));
  const mixed = [writeMix, fullMix].map((mix) => client.requests.take(mix, testbed.sizes.traffic.primingWrites));
  for (const requests of [visits, ...mixed]) await client.load(requests, { forMs: testbed.sizes.primeMsMax });
  await system.settle();
  return { system, client };
}

/** Adds the data set, a history of reactions, and a session for each user. The tokens are by handle. */
async function fillSite(testbed: Testbed, system: System): Promise<{ data: SiteData; tokens: ReadonlyMap<string, string> }> {
  const { input, sizes } = testbed;
  await system.call('importFiles', { ...input, inFlight: sizes.commandsInFlight });
  testbed.progress('traffic: adding replies, reposts and likes');
  const data = await system.call('addHistory', sizes.traffic.history);
  const tokens = new Map((await system.call('openSessions', {})).map(({ handle, token }) => [handle, token]));
  await system.call('ageSessions', undefined);
  return { data, tokens };
}
