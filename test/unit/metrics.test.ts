import { expect, it } from 'vitest';
import { createMetrics } from '../../src/platform/metrics.ts';

it('reports the version and commit of the build', async () => {
  expect(await createMetrics({ process: true }).text()).toMatch(/^starling_build_info\{version="\d+\.\d+\.\d+",commit="[0-9a-f]*"\} 1$/m);
});
