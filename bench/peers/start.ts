import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeOptions } from '../../src/operations/cluster/node-options.ts';
import { startChild } from '../calls.ts';
import type { Child } from '../calls.ts';
import type { Person, Stand } from '../stand.ts';
import type { PeerCalls, PeerName } from './peer-process.ts';

/** Something that answers the documents of the bench, Starling or a peer. */
export interface Server {
  readonly pid: number;
  readonly port: number;
}

/** Both peers, with the data of the loaded system and sessions for these people. */
export async function startPeers(stand: Stand, people: readonly Person[]): Promise<{ sql: Server; redis: Server; stop(): Promise<void> }> {
  const database = await (await stand.loaded()).call('findDatabase', undefined);
  const children: Child<PeerCalls>[] = [];
  const stop = async () => {
    await Promise.all(children.map((child) => child.stop()));
  };
  const start = async (name: PeerName): Promise<Server> => {
    stand.progress(`peers: ${name} with the same data`);
    const directory = join(stand.folder, name);
    await mkdir(directory, { recursive: true });
    const child: Child<PeerCalls> = startChild(new URL('peer-process.ts', import.meta.url), { nodeOptions });
    children.push(child);
    const { port } = await child.call('start', { name, directory, database, people });
    return { pid: child.pid, port };
  };
  try {
    return { redis: await start('redis'), sql: await start('plain-sql'), stop };
  } catch (cause) {
    await stop();
    throw cause;
  }
}
