import { test } from 'vitest';
import { expectFigures } from '../support/bench-process.ts';
import { soakMinutes } from '../support/soak.ts';

test.runIf(soakMinutes > 0)('the cluster benchmark runs at a small scale and reports its results with their targets', () =>
  expectFigures('cluster'),
);

test.runIf(soakMinutes > 0)('the benchmark of returning users runs at a small scale', () => expectFigures('returning'));

test.runIf(soakMinutes > 0)('the erasure benchmark runs at a small scale', () => expectFigures('erasure'));
