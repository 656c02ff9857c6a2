import { test } from 'vitest';
import { expectFigures } from '../support/bench-process.ts';

test('the cluster benchmark runs at a small scale and reports its results with their targets', { tags: 'costly' }, () =>
  expectFigures('cluster'),
);

test('the benchmark of returning users runs at a small scale', { tags: 'costly' }, () => expectFigures('returning'));

test('the erasure benchmark runs at a small scale', { tags: 'costly' }, () => expectFigures('erasure'));
