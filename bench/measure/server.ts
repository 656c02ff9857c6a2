import { setTimeout as sleep } from 'node:timers/promises';
import type { Child } from '../calls.ts';
import { tickSeconds } from '../processes.ts';
import type { statementCalls } from './statements.ts';

/** Starling, a peer or a baseline: all processes that serve a load, but not those that generate it. */
export interface Server {
  /** The CPU time that it has used so far. */
  cpuSeconds(): number;
  /** PostgreSQL's part of that. */
  databaseCpuSeconds?(): number;
  /** Resolves when it has finished the work that follows its responses, such as projections. */
  caughtUp?(): Promise<void>;
}

export interface HttpServer extends Server {
  readonly port: number;
}

/** A server that can count its SQL statements. */
export type CountingServer = HttpServer & Pick<Child<typeof statementCalls>, 'call'>;

const idleWindowMs = 100;

/** Waits until the servers use at most one clock tick in 100 ms, or until `withinMs` has passed. */
export async function untilIdle(servers: readonly Server[], withinMs = 30_000): Promise<void> {
  const read = () => servers.reduce((sum, server) => sum + server.cpuSeconds(), 0);
  for (let waitedMs = 0; waitedMs < withinMs; waitedMs += idleWindowMs) {
    const before = read();
    await sleep(idleWindowMs);
    if (Math.round((read() - before) / tickSeconds) <= 1) return;
  }
}
