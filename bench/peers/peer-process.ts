import { serveCalls } from '../calls.ts';
import type { Person } from '../stand.ts';
import type { DatabaseAddress } from '../system-process.ts';
import { servePeer } from './gateway.ts';
import { readNetwork } from './peer.ts';
import type { Peer } from './peer.ts';
import { startPlainSql } from './plain-sql.ts';
import { startRedisFanOut } from './redis-fan-out.ts';

// One peer with its gateway and its database, in a process of its own like the system that it is compared with.

const peers = { 'plain-sql': startPlainSql, redis: startRedisFanOut };
export type PeerName = keyof typeof peers;

interface StartOptions {
  readonly name: PeerName;
  readonly directory: string;
  /** The database of the system whose data it takes over. */
  readonly database: DatabaseAddress;
  readonly people: readonly Person[];
}

let peer: Peer | undefined;
let gateway: { close(): Promise<void> } | undefined;

const handlers = {
  async start({ name, directory, database, people }: StartOptions): Promise<{ port: number }> {
    peer = await peers[name](directory);
    await peer.load(await readNetwork(database, people));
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
