import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { nodeOptions } from '../src/operations/cluster/node-options.ts';
import type { ArrivalPlan } from './arrival-load.ts';
import { startChild, type Child } from './calls.ts';
import { cpuSecondsOf, postgresCpuSecondsOf } from './cpu.ts';
import type { Input } from './input.ts';
import type { LoadCalls } from './load-process.ts';
import type { LoadPlan, LoadResult } from './load.ts';
import { untilIdle, type HttpServer } from './measure/server.ts';
import type { Options } from './options.ts';
import type { ResumePlan, ResumeResult } from './resume-load.ts';
import type { Sizes } from './sizes.ts';
import type { SystemCalls } from './system-process.ts';
import { stopOrphans, trackProcesses } from './workspace.ts';

/** The system under test: a complete node in a separate process, plus the baseline gateway. */
export interface System extends Child<SystemCalls>, Required<HttpServer> {
  readonly baselinePort: number;
  readonly directory: string;
  /** Waits for the background work that follows a bulk write: projections, vacuuming and loading timelines. */
  settle(): Promise<void>;
  /** Replaces the process with a new one on the same data. */
  restart(): Promise<System>;
}

export interface UserSession {
  readonly handle: string;
  readonly token: string;
}

/** The state that all scenarios share: sizes, data, the load generator and the loaded system. */
export interface Testbed {
  readonly sizes: Sizes;
  readonly busyDay: Options['busyDay'];
  readonly against: Options['against'];
  readonly only: Options['only'];
  readonly input: Input;
  /** The working directory. */
  readonly folder: string;
  /** Texts to post. */
  readonly texts: readonly string[];
  progress(text: string): void;
  /** `env` contains additional settings. `checkout` is the folder of another version to run. */
  startSystem(name: string, env?: Readonly<Record<string, string>>, checkout?: string): Promise<System>;
  /** Sets the system that `loaded` returns. */
  setLoaded(system: System): Promise<void>;
  /** Returns the system with the data set, importing it on first use. */
  loaded(): Promise<System>;
  /** A session for each user of the loaded system, in the order in which they registered. */
  sessions(): Promise<readonly UserSession[]>;
  /** The session tokens of those users. */
  tokens(): Promise<readonly string[]>;
  /** @throws if any request fails, which invalidates the measurement. */
  load(plan: LoadPlan): Promise<LoadResult>;
  resumes(plan: ResumePlan): Promise<ResumeResult>;
  /** Milliseconds. */
  arrival(plan: ArrivalPlan): Promise<number>;
  /** Stops all systems and loads, whose state is unknown after a failure. The next scenario imports the data again. */
  reset(): Promise<void>;
}

export function createTestbed(options: {
  sizes: Sizes;
  busyDay: Options['busyDay'];
  against: Options['against'];
  only: Options['only'];
  input: Input;
  folder: string;
  texts: readonly string[];
  progress: (text: string) => void;
}): Testbed {
  const { sizes, input, folder, texts, progress } = options;
  const startLoad = () => startChild<LoadCalls>(new URL('load-process.ts', import.meta.url));
  let load = startLoad();
  const systems = new Set<System>();
  let current: System | undefined;
  let sessions: readonly UserSession[] | undefined;

  const testbed: Testbed = {
    sizes,
    against: options.against,
    only: options.only,
    busyDay: options.busyDay,
    input,
    folder,
    texts,
    progress,
    async startSystem(name, env = {}, checkout) {
      const directory = join(folder, name);
      await mkdir(directory, { recursive: true });
      const script = new URL('system-process.ts', checkout === undefined ? import.meta.url : pathToFileURL(join(checkout, 'bench/')));
      const child: Child<SystemCalls> = startChild(script, { nodeOptions, onProgress: progress });
      const system: System = {
        ...child,
        directory,
        ...(await child.call('start', { directory, env }).catch(async (cause: unknown) => {
          await child.stop();
          throw cause;
        })),
        cpuSeconds: () => cpuSecondsOf(child.pid),
        databaseCpuSeconds: () => postgresCpuSecondsOf(child.pid),
        caughtUp: () => child.call('caughtUp', undefined),
        async settle() {
          await system.caughtUp();
          await child.call('vacuumed', undefined);
          await untilIdle([system]);
        },
        async restart() {
          systems.delete(system);
          await child.stop();
          return testbed.startSystem(name, env, checkout);
        },
        async stop() {
          systems.delete(system);
          await child.stop();
          stopOrphans();
          await rm(directory, { recursive: true, force: true });
        },
      };
      systems.add(system);
      trackProcesses();
      return system;
    },
    async setLoaded(system) {
      const before = current;
      current = system;
      sessions = undefined;
      await before?.stop();
    },
    async loaded() {
      if (current !== undefined) return current;
      progress('importing the data');
      const system = await testbed.startSystem('loaded');
      await system.call('importFiles', { ...input, inFlight: sizes.commandsInFlight });
      await system.settle();
      await testbed.setLoaded(system);
      return system;
    },
    async sessions() {
      const system = await testbed.loaded();
      return (sessions ??= await system.call('openSessions', {}));
    },
    async tokens() {
      return (await testbed.sessions()).map(({ token }) => token);
    },
    async load(plan) {
      const result = await load.call('run', plan);
      if (result.failed > 0) throw new Error(`${result.failed} requests failed, the first with ${result.firstFailure}`);
      return result;
    },
    async resumes(plan) {
      const result = await load.call('resume', plan);
      if (result.failed > 0) throw new Error(`${result.failed} resumes failed, the first with ${result.firstFailure}`);
      return result;
    },
    arrival: (plan) => load.call('arrival', plan),
    async reset() {
      await Promise.allSettled([load.stop(), ...[...systems].map((system) => system.stop())]);
      current = undefined;
      load = startLoad();
    },
  };
  return testbed;
}
