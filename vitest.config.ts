import { createRequire } from 'node:module';
import { configDefaults, defineConfig } from 'vitest/config';
import { scenariosLeftOut } from './test/support/costly-scenarios.ts';
import { LongFilesFirst } from './test/support/long-files-first.ts';
import { shortLived } from './test/support/short-lived.ts';
import { SkipReporter } from './test/support/skip-reporter.ts';
import { TimeReporter } from './test/support/time-reporter.ts';

// Resolve graphql as Node does, because two copies in one process reject each other's schemas.
const alias = [{ find: /^graphql$/, replacement: createRequire(import.meta.url).resolve('graphql') }];

const deciders = 'test/network/**/commands.test.ts';
/** These belong to `npm test`, unlike the rest of their folder. */
const quickIntegration = 'test/integration/{nats-to-subscription,dependencies}.test.ts';
const slow = 'test/**/*.slow.test.ts';
const failover = 'test/cluster/failover.test.ts';

/** What one file of `npm test` may cost before the run names it. */
const cpuSecondsPerFile = { unit: 3, core: 15 };

const globalSetup = 'test/support/postgres-template.ts';

/** A timeout only ends a test that hangs. On a busy machine, a test can take three times as long as usual, and must still pass. */
const hangTimeoutMs = 400_000;

interface ProjectOptions {
  readonly testTimeout?: number;
  readonly exclude?: readonly string[];
  readonly globalSetup?: string;
  readonly env?: Record<string, string>;
  readonly maxWorkers?: number;
  readonly sequence?: { readonly groupOrder: number };
}

const project = (name: string, include: string | string[], { exclude = [], testTimeout = hangTimeoutMs, ...rest }: ProjectOptions) => ({
  test: {
    name,
    include: [include].flat(),
    exclude: [...configDefaults.exclude, ...scenariosLeftOut(process.env['STARLING_SAMPLE']), ...exclude],
    alias,
    setupFiles: ['test/support/measure-file.ts', 'test/support/end-async-tracking.ts'],
    execArgv: shortLived,
    testTimeout,
    hookTimeout: testTimeout,
    // The default of one second is too short while several files share two cores.
    expect: { poll: { timeout: 10_000 } },
    // Test files clean up after themselves, and reloading the modules for each would take a fifth of the total time.
    isolate: false,
    // Otherwise each project of each run would transform all of src/ again.
    experimental: { fsModuleCache: true },
    ...rest,
  },
});

/** These projects depend on leases and heartbeats, so nothing else may compete for the CPU. */
const alone = (groupOrder: number): ProjectOptions => ({ maxWorkers: 1, sequence: { groupOrder } });

// docs/contributing/testing.md describes the suites. Most tests wait for real servers much of the time, so there are more workers than cores.
export default defineConfig({
  test: {
    maxWorkers: 3,
    sequence: { sequencer: LongFilesFirst },
    reporters: ['default', new SkipReporter(), new TimeReporter(cpuSecondsPerFile)],
    projects: [
      project('unit', ['test/unit/**/*.test.ts', deciders], { exclude: [slow], testTimeout: 60_000 }),
      project('core', ['test/{network,api}/**/*.test.ts', quickIntegration], { globalSetup, exclude: [deciders, slow] }),
      // Everything that no other project claims, so that no file can be forgotten.
      project('slow', 'test/**/*.test.ts', {
        globalSetup,
        exclude: ['test/{system,browser,cluster,lab}/**', 'test/{unit,network,api}/**/!(*.slow).test.ts', quickIntegration],
      }),
      project('system', 'test/system/**/*.test.ts', { globalSetup }),
      // From three cores on, a node runs as several processes by default, so the main user journeys are repeated that way.
      project('four-cores', 'test/system/{clients,first-hour,operators,ended-sessions}.test.ts', {
        globalSetup,
        env: { STARLING_CORES: '4' },
      }),
      project('browser', 'test/browser/**/*.test.ts', { globalSetup }),
      project('cluster', 'test/cluster/**/*.test.ts', {
        globalSetup,
        exclude: [failover],
        maxWorkers: 2,
        sequence: { groupOrder: 1 },
      }),
      project('failover', failover, alone(2)),
      project('lab', 'test/lab/**/*.test.ts', alone(3)),
    ],
  },
});
