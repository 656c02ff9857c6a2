import { createRequire } from 'node:module';
import { availableParallelism, totalmem } from 'node:os';
import { defineConfig } from 'vitest/config';
import { FileOrder } from './test/support/file-order.ts';
import { QuietReporter } from './test/support/quiet-reporter.ts';
import { SampleReporter } from './test/support/sample-reporter.ts';
import { readTurn, runsFile } from './test/support/sampler.ts';
import { shortLived } from './test/support/short-lived.ts';
import { SkipReporter } from './test/support/skip-reporter.ts';
import { listTestFiles, type Suite } from './test/support/suites.ts';
import { TimeReporter } from './test/support/time-reporter.ts';

// Resolve graphql as Node does, because two copies in one process reject each other's schemas.
const alias = [{ find: /^graphql$/, replacement: createRequire(import.meta.url).resolve('graphql') }];

const files = listTestFiles();
const turn = readTurn(process.env);
const filesOf = (name: Suite): string[] =>
  files.filter(({ path, suite }) => suite === name && runsFile(turn, path)).map(({ path }) => path);

/** `npm test` is never sampled, so it includes the journeys of costly files. */
const journeys = files.filter(({ hasJourney }) => hasJourney).map(({ path }) => path);
/** The slow suite has these tests too, so a run that names no project would repeat them. */
const isJourneysNamed = /--project[ =]journeys\b/.test(process.argv.join(' '));
const isFailover = (path: string): boolean => path === 'test/cluster/failover.test.ts';
/** From three cores on, a node runs as several processes by default, so the main user journeys are repeated that way. */
const isRepeatedOnFourCores = (path: string): boolean => /^test\/system\/(clients|first-hour|operators|ended-sessions)\.test/.test(path);

/** What one file of `npm test` may cost before the run names it. */
const cpuSecondsPerFile = { unit: 6, journeys: 10 };

/** A worker holds a system and its PostgreSQL, or several Starling processes. */
const bytesPerWorker = 1.5e9;
const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
/** Most tests wait for real servers some of the time, so there is one more worker than cores. */
const maxWorkers = Math.max(1, Math.min(availableParallelism() + 1, Math.floor(memory / bytesPerWorker)));

const globalSetup = 'test/support/postgres-template.ts';

/** A timeout only ends a test that hangs. On a busy machine, a test can take three times as long as usual, and must still pass. */
const hangTimeoutMs = 400_000;
/** The first container test downloads and builds every image. */
const imageBuildTimeoutMs = 1_200_000;

const tags = [
  { name: 'journey', description: "A feature's main journey. It is the only way for a test that starts a system to join `npm test`." },
  { name: 'costly', description: 'Takes turns in CI with the other costly tests of its file.' },
];

interface ProjectOptions {
  readonly testTimeout?: number;
  readonly tagsFilter?: string[];
  readonly globalSetup?: string;
  readonly env?: Record<string, string>;
  readonly maxWorkers?: number;
  readonly sequence?: { readonly groupOrder: number };
}

const project = (name: string, include: string[], { testTimeout = hangTimeoutMs, ...rest }: ProjectOptions) => ({
  test: {
    name,
    include,
    alias,
    tags,
    runner: 'test/support/deadline-runner.ts',
    setupFiles: ['test/support/measure-file.ts', 'test/support/sample-tests.ts'],
    execArgv: shortLived,
    testTimeout,
    hookTimeout: testTimeout,
    // The default of one second is too short while several files share two cores.
    expect: { poll: { timeout: 10_000 } },
    // Test files clean up after themselves, and reloading the modules for each would take a fifth of the total time.
    isolate: false,
    // Otherwise each project of each run would transform all of src/ again.
    fsModuleCache: true,
    ...rest,
  },
});

/** These projects depend on leases and heartbeats, so nothing else may compete for the CPU. */
const alone = (groupOrder: number): ProjectOptions => ({ maxWorkers: 1, sequence: { groupOrder } });

// docs/contributing/testing.md describes the suites.
export default defineConfig({
  test: {
    maxWorkers,
    silent: 'passed-only',
    sequence: { sequencer: FileOrder },
    reporters: [new QuietReporter(), new SkipReporter(), new SampleReporter(turn, files), new TimeReporter(cpuSecondsPerFile)],
    projects: [
      project('unit', filesOf('unit'), { testTimeout: 60_000 }),
      project('journeys', isJourneysNamed ? journeys : [], { globalSetup, tagsFilter: ['journey'] }),
      project('slow', filesOf('slow'), { globalSetup }),
      project('system', filesOf('system'), { globalSetup }),
      project('four-cores', filesOf('system').filter(isRepeatedOnFourCores), { globalSetup, env: { STARLING_CORES: '4' } }),
      project('browser', filesOf('browser'), { globalSetup }),
      project(
        'cluster',
        filesOf('cluster').filter((path) => !isFailover(path)),
        { globalSetup, maxWorkers: Math.max(1, maxWorkers - 1), sequence: { groupOrder: 1 } },
      ),
      project('failover', filesOf('cluster').filter(isFailover), alone(2)),
      project('containers', filesOf('containers'), { ...alone(3), testTimeout: imageBuildTimeoutMs }),
      project('lab', filesOf('lab'), alone(4)),
    ],
  },
});
