import { tickSeconds } from '../processes.ts';
import { untilIdle, type Server } from './server.ts';
import { isSteady } from './steady.ts';

/** What a load achieved in one round. */
export interface Work {
  readonly operations: number;
  readonly seconds: number;
}

/** One side of a comparison: a load on a server. Sides that run on the same processes must share the `server` object. */
export interface Side<Done extends Work = Work> {
  readonly server: Server;
  /** Fills caches before the warm-up. Otherwise a series of equally expensive cache misses would look steady. */
  prime?(): Promise<void>;
  /** Applies the load for about this long. */
  run(forMs: number): Promise<Done>;
}

export interface Schedule {
  readonly warmUpRoundMs: number;
  readonly warmUpRoundsMax: number;
  readonly roundMs: number;
  readonly rounds: number;
  /**
   * The load leaves the servers mostly idle. Their timers and background jobs already count during their own rounds, so charging them for
   * the other sides' rounds would count that work twice.
   */
  readonly isLowRate?: boolean;
}

export type Sample<Done extends Work = Work> = Done & {
  cpuSeconds: number;
  /** PostgreSQL's part of the CPU time, during the round itself. */
  readonly databaseCpuSeconds?: number;
  /** Another side's server was working during the round. */
  readonly isDisturbed?: boolean;
};

export interface Measurement<Done extends Work = Work> {
  /** The microseconds of CPU time per operation in each round of the warm-up. Jobs that run once have none. */
  readonly warmUp?: readonly number[];
  readonly samples: readonly Sample<Done>[];
}

export const rateOf = ({ operations, seconds }: Work): number => operations / seconds;
export const cpuMicrosOf = ({ operations, cpuSeconds }: Sample): number => (Math.max(cpuSeconds, tickSeconds) * 1e6) / operations;
export const databaseCpuMicrosOf = (sample: Sample): number => cpuMicrosOf({ ...sample, cpuSeconds: sample.databaseCpuSeconds! });

/** The share of one core that the other servers may use during a round. Idle servers still run timers. */
const backgroundShareMax = 0.1;
/** These two bound the duration of a comparison whose servers never go idle. */
const repeatsMax = 2;
const idleWithinMs = 2_000;

/**
 * Warms up each side until its CPU time per operation is steady, and then measures the sides in turn. Their order is reversed every round,
 * so that drift affects them equally.
 */
export async function measureSides<Name extends string, Done extends Work>(
  schedule: Schedule,
  sides: Readonly<Record<Name, Side<Done>>>,
): Promise<Record<Name, Measurement<Done>>> {
  const names = Object.keys(sides) as Name[];
  const servers = [...new Set(names.map((name) => sides[name].server))];
  const measured = {} as Record<Name, { warmUp: readonly number[]; samples: Sample<Done>[] }>;
  for (const name of names) measured[name] = { warmUp: await warmUp(schedule, sides[name]), samples: [] };
  await untilIdle(servers, idleWithinMs);

  const latest = new Map<Server, Sample>();
  let repeats = 0;
  for (let round = 0; round < schedule.rounds; round++) {
    for (const name of round % 2 === 0 ? names : names.toReversed()) {
      const run = () => runRound(sides[name], schedule.roundMs, servers, latest);
      let sample = await run();
      while (sample.isDisturbed && repeats++ < repeatsMax) sample = await run();
      measured[name].samples.push(sample);
      if (!schedule.isLowRate) latest.set(sides[name].server, sample);
    }
  }
  return measured;
}

async function warmUp({ warmUpRoundMs, warmUpRoundsMax }: Schedule, side: Side): Promise<readonly number[]> {
  const { server } = side;
  await side.prime?.();
  await server.caughtUp?.();
  const costs: number[] = [];
  while (!isSteady(costs) && costs.length < warmUpRoundsMax) {
    const before = server.cpuSeconds();
    const work = await side.run(warmUpRoundMs);
    await server.caughtUp?.();
    costs.push(cpuMicrosOf({ ...work, cpuSeconds: server.cpuSeconds() - before }));
  }
  return costs;
}

/** Ends when all servers are idle. What another server does in the meantime, such as autovacuum, is charged to its `latest` sample. */
async function runRound<Done extends Work>(
  side: Side<Done>,
  forMs: number,
  servers: readonly Server[],
  latest: ReadonlyMap<Server, Sample>,
): Promise<Sample<Done>> {
  const before = new Map(servers.map((server) => [server, server.cpuSeconds()]));
  const usedBy = (server: Server) => server.cpuSeconds() - before.get(server)!;
  const others = servers.filter((server) => server !== side.server);

  const databaseBefore = side.server.databaseCpuSeconds?.();
  const work = await side.run(forMs);
  const background = others.reduce((sum, server) => sum + usedBy(server), 0);
  const seconds = work.seconds + (await catchUp(side.server));
  await untilIdle(servers, idleWithinMs);

  for (const [server, sample] of latest) if (server !== side.server) sample.cpuSeconds += usedBy(server);
  return {
    ...work,
    seconds,
    cpuSeconds: usedBy(side.server),
    ...(databaseBefore !== undefined && { databaseCpuSeconds: side.server.databaseCpuSeconds!() - databaseBefore }),
    isDisturbed: background > work.seconds * backgroundShareMax + tickSeconds,
  };
}

/**
 * Returns the seconds of work that were outstanding. They count toward the round, because a rate that builds a backlog cannot be sustained.
 * The CPU time is an upper bound, which leaves out the pauses between a projection's batches.
 */
async function catchUp(server: Server): Promise<number> {
  if (server.caughtUp === undefined) return 0;
  const [cpuBefore, startedAt] = [server.cpuSeconds(), performance.now()];
  await server.caughtUp();
  return Math.min((performance.now() - startedAt) / 1_000, server.cpuSeconds() - cpuBefore);
}

/** Repeats `step`, which returns its number of operations, until `forMs` has passed. */
export async function repeatFor(forMs: number, step: () => Promise<number>): Promise<Work> {
  const startedAt = performance.now();
  let operations = 0;
  do operations += await step();
  while (performance.now() - startedAt < forMs);
  return { operations, seconds: (performance.now() - startedAt) / 1_000 };
}
