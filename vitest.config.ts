import { createRequire } from 'node:module';
import { configDefaults, defineConfig } from 'vitest/config';
import { shortLived } from './test/support/short-lived.ts';

// As Node itself resolves it: two copies of graphql in one process refuse each other's schemas.
const alias = [{ find: /^graphql$/, replacement: createRequire(import.meta.url).resolve('graphql') }];

/** What needs several nodes, or a log on servers. */
const ofClusters = 'test/**/*.cluster.test.ts';
const lab = 'test/e2e/lab.cluster.test.ts';

const globalSetup = 'test/support/postgres-template.ts';

interface Rest {
  readonly exclude?: readonly string[];
  readonly globalSetup?: string;
  readonly maxWorkers?: number;
  readonly sequence?: { readonly groupOrder: number };
}

const project = (name: string, include: string | string[], testTimeout: number, { exclude = [ofClusters], ...rest }: Rest = {}) => ({
  test: {
    name,
    include: [include].flat(),
    exclude: [...configDefaults.exclude, ...exclude],
    alias,
    execArgv: shortLived,
    testTimeout,
    hookTimeout: testTimeout,
    // The usual second is soon over where three files share two cores.
    expect: { poll: { timeout: 10_000 } },
    // Files leave nothing behind, and to load the same modules anew for each takes a fifth of the time of all the tests.
    isolate: false,
    // Otherwise each project of each run would transform all of src/ anew.
    experimental: { fsModuleCache: true },
    ...rest,
  },
});

// Apart from `unit` they start real servers and processes, and mostly wait for them: three files at a time keep two cores busy.
export default defineConfig({
  test: {
    maxWorkers: 3,
    projects: [
      project('unit', ['test/unit/**/*.test.ts', 'test/network/**/commands.test.ts'], 30_000),
      project('contracts', 'test/contracts/**/*.test.ts', 30_000),
      project('simulation', 'test/simulation/**/*.test.ts', 120_000, { exclude: [] }),
      project('integration', ['test/integration/**/*.test.ts', 'test/network/visibility/*.test.ts'], 60_000, { globalSetup }),
      project('e2e', 'test/e2e/**/*.test.ts', 120_000, { globalSetup }),
      project('cluster', ofClusters, 120_000, { exclude: ['test/simulation/**', lab], globalSetup }),
      // Within which time somebody else takes over is what it looks at: no other servers may run beside it.
      project('faults', ['test/faults/**/*.test.ts', lab], 120_000, { exclude: [], maxWorkers: 1, sequence: { groupOrder: 1 } }),
    ],
  },
});
