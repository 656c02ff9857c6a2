import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { nodeOptions } from '../../src/operations/cluster/node-options.ts';
import { startChild, type Child } from '../calls.ts';
import { cpuSecondsOf, postgresCpuSecondsOf } from '../cpu.ts';
import type { CountingServer, HttpServer } from '../measure/server.ts';
import type { UserSession, Testbed } from '../testbed.ts';
import type { PeerCalls, PeerName } from './peer-process.ts';

/** Starts all peers with the loaded system's data and these users' sessions. */
export async function startPeers(
  testbed: Testbed,
  sessions: readonly UserSession[],
): Promise<{ sql: HttpServer; fullSql: HttpServer; redis: HttpServer; stop(): Promise<void> }> {
  const database = await (await testbed.loaded()).call('findDatabase', undefined);
  const peers = new PeerGroup(testbed);
  const start = (name: PeerName) => peers.start(name, (child, directory) => child.call('start', { name, directory, database, sessions }));
  const stop = () => peers.stop();
  try {
    return { redis: await start('redis'), sql: await start('plain-sql'), fullSql: await start('full-sql'), stop };
  } catch (cause) {
    await stop();
    throw cause;
  }
}

/** The peer processes of one scenario. */
export class PeerGroup {
  readonly #testbed: Testbed;
  readonly #children: Child<PeerCalls>[] = [];

  constructor(testbed: Testbed) {
    this.#testbed = testbed;
  }

  /** `serve` loads the data, and returns the port. */
  async start(name: string, serve: (child: Child<PeerCalls>, directory: string) => Promise<number>): Promise<CountingServer> {
    this.#testbed.progress(`peers: ${name} with the same data`);
    const directory = join(this.#testbed.folder, name);
    await mkdir(directory, { recursive: true });
    const child: Child<PeerCalls> = startChild(new URL('peer-process.ts', import.meta.url), { nodeOptions });
    this.#children.push(child);
    return {
      call: child.call,
      port: await serve(child, directory),
      cpuSeconds: () => cpuSecondsOf(child.pid),
      databaseCpuSeconds: () => postgresCpuSecondsOf(child.pid),
    };
  }

  async stop(): Promise<void> {
    await Promise.all(this.#children.map((child) => child.stop()));
  }
}
