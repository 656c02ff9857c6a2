import type { Clock } from '../../src/platform/clock.ts';
import { timersOf } from '../support/timers.ts';
import type { Random } from '../../src/platform/random.ts';

/**
 * A simulated host with skewed clocks, which can be suspended or crashed. While it is suspended, timers and incoming messages are queued
 * until it resumes. After a crash, it never runs again.
 */
export interface Machine {
  readonly clock: Clock;
  readonly stopped: boolean;
  readonly crashed: boolean;
  /** Delivers external input, such as a message or a reply from the log. */
  arrive(work: () => void): void;
  /** Wraps an external promise, so that it settles only while this machine is running. */
  observe<T>(outside: Promise<T>): Promise<T>;
  stop(): void;
  resume(): void;
  crash(): void;
  /** Steps the wall clock forwards or backwards. */
  setWall(byMs: number): void;
}

export function createMachine(world: Clock, random: Random): Machine {
  // Wall clocks are off by minutes. Monotonic clocks have an arbitrary origin, and drift by up to 0.05%.
  let wallAhead = (random.float() - 0.5) * 600_000;
  const began = random.float() * 1e9;
  const speed = 1 + (random.float() - 0.5) / 1_000;
  let stopped = false;
  let crashed = false;
  let due: (() => void)[] = [];
  let arrived: (() => void)[] = [];

  function runOrQueue(held: (() => void)[], work: () => void): void {
    if (crashed) return;
    if (stopped) held.push(work);
    else work();
  }

  const arrive = (work: () => void) => runOrQueue(arrived, work);
  const monotonicMs = () => began + (world.monotonicMs() - startMs) * speed;
  const startMs = world.monotonicMs();
  const sleep: Clock['sleep'] = (ms, signal) =>
    new Promise((resolve) => {
      void world.sleep(ms / speed, signal).then(() => runOrQueue(due, resolve));
    });
  return {
    clock: { now: () => Math.floor(world.now() + wallAhead), monotonicMs, sleep, after: timersOf(sleep) },
    get stopped() {
      return stopped;
    },
    get crashed() {
      return crashed;
    },
    arrive,
    observe: (outside) =>
      new Promise((resolve, reject) => {
        outside.then(
          (value) => arrive(() => resolve(value)),
          (error: Error) => arrive(() => reject(error)),
        );
      }),
    stop() {
      stopped = true;
    },
    resume() {
      stopped = false;
      // A real process may handle either its timers or its sockets first after resuming.
      const held = random.float() < 0.5 ? [...due, ...arrived] : [...arrived, ...due];
      due = [];
      arrived = [];
      for (const work of held) runOrQueue(due, work);
    },
    crash() {
      crashed = true;
    },
    setWall(byMs) {
      wallAhead += byMs;
    },
  };
}
