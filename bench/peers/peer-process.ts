import { readSchemaText } from '../../src/api/graphql/schema-text.ts';
import { serveCalls } from '../calls.ts';
import { statementCalls } from '../measure/statements.ts';
import type { SiteData } from '../traffic/site-data.ts';
import type { UserSession } from '../testbed.ts';
import type { DatabaseAddress } from '../system-process.ts';
import { startFullSql } from './full-sql.ts';
import { serveGraphql, servePeer, type PeerGateway } from './gateway.ts';
import { readNetwork, type Network, type Peer } from './peer.ts';
import { startPlainSql } from './plain-sql.ts';
import { startRedisFanOut } from './redis-fan-out.ts';
import { startSiteRedis } from './site/redis.ts';
import { siteResolvers } from './site/resolvers.ts';
import { startSiteSql } from './site/sql.ts';

// Runs one peer with its gateway and database in a separate process, like the system under test.

const peers = { 'plain-sql': startPlainSql, 'full-sql': startFullSql, redis: startRedisFanOut };
const sitePeers = { 'site-sql': startSiteSql, 'site-redis': startSiteRedis };
export type PeerName = keyof typeof peers;

interface StartOptions {
  readonly name: PeerName;
  readonly directory: string;
  /** The Starling database to copy the data from. */
  readonly database: DatabaseAddress;
  readonly sessions: readonly UserSession[];
}

interface SiteOptions {
  readonly name: keyof typeof sitePeers;
  readonly directory: string;
  readonly data: SiteData & Pick<Network, 'sessions'>;
}

let running: Pick<Peer, 'close'> | undefined;
let gateway: PeerGateway | undefined;

/** `start` and `startSite` return the gateway's port. */
const handlers = {
  ...statementCalls,

  async start({ name, directory, database, sessions }: StartOptions): Promise<number> {
    const peer = (running = await peers[name](directory));
    await peer.load(await readNetwork(database, sessions));
    gateway = await servePeer(peer);
    return gateway.port;
  },

  async startSite({ name, directory, data }: SiteOptions): Promise<number> {
    const peer = (running = await sitePeers[name](directory));
    await peer.load(data);
    gateway = await serveGraphql(peer, readSchemaText(), siteResolvers(peer));
    return gateway.port;
  },
};
export type PeerCalls = typeof handlers;

serveCalls(handlers, async () => {
  await gateway?.close();
  await running?.close();
});
