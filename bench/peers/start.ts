import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeOptions } from '../../src/operations/cluster/node-options.ts';
import { startChild, type Child } from '../calls.ts';
import { cpuSecondsOf } from '../cpu.ts';
import type { HttpServer } from '../measure/server.ts';
import type { UserSession, Testbed } from '../testbed.ts';
import type { PeerCalls, PeerName } from './peer-process.ts';

/** Starts all peers with the loaded system's data and these users' sessions. */
export async function startPeers(
  testbed: Testbed,
  sessions: readonly UserSession[],
): Promise<{ sql: HttpServer; fullSql: HttpServer; redis: HttpServer; stop(): Promise<void> }> {
  const database = await (await testbed.loaded()).call('findDatabase', undefined);
  const children: Child<PeerCalls>[] = [];
  const stop = async () => {
    await Promise.all(children.map((child) => child.stop()));
  };
  const start = async (name: PeerName): Promise<HttpServer> => {
    testbed.progress(`peers: ${name} with the same data`);
    const directory = join(testbed.folder, name);
    await mkdir(directory, { recursive: true });
    const child: Child<PeerCalls> = startChild(new URL('peer-process.ts', import.meta.url), { nodeOptions });
    children.push(child);
    const { port } = await child.call('start', { name, directory, database, sessions });
    return { port, cpuSeconds: () => cpuSecondsOf(child.pid) };
  };
  try {
    return { redis: await start('redis'), sql: await start('plain-sql'), fullSql: await start('full-sql'), stop };
  } catch (cause) {
    await stop();
    throw cause;
  }
}
