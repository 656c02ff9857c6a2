import { serveCalls } from '../calls.ts';
import type { UserSession } from '../testbed.ts';
import type { DatabaseAddress } from '../system-process.ts';
import { startFullSql } from './full-sql.ts';
import { servePeer } from './gateway.ts';
import { readNetwork, type Peer } from './peer.ts';
import { startPlainSql } from './plain-sql.ts';
import { startRedisFanOut } from './redis-fan-out.ts';

// Runs one peer with its gateway and database in a separate process, like the system under test.

const peers = { 'plain-sql': startPlainSql, 'full-sql': startFullSql, redis: startRedisFanOut };
export type PeerName = keyof typeof peers;

interface StartOptions {
  readonly name: PeerName;
  readonly directory: string;
  /** The Starling database to copy the data from. */
  readonly database: DatabaseAddress;
  readonly sessions: readonly UserSession[];
}

let peer: Peer | undefined;
let gateway: { close(): Promise<void> } | undefined;

const handlers = {
  async start({ name, directory, database, sessions }: StartOptions): Promise<{ port: number }> {
    peer = await peers[name](directory);
    await peer.load(await readNetwork(database, sessions));
    const served = await servePeer(peer);
    gateway = served;
    return { port: served.port };
  },
};
export type PeerCalls = typeof handlers;

serveCalls(handlers, async () => {
  await gateway?.close();
  await peer?.close();
});
