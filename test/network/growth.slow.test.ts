import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createFreshData } from '../support/fresh-data.ts';
import { measureGrowth, probes, ratioOf, sizes, type Growth } from '../support/growth/measure.ts';
import { listGuardedOperations } from '../support/growth/operations.ts';
import { unmeasured } from '../support/growth/unmeasured.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';

const ratioMax = 2;
const measures = ['statements', 'buffers', 'rows'] as const;

describe('coverage', () => {
  const probed = new Set(probes.map(({ name }) => name.split(',')[0]!));
  const guarded = listGuardedOperations();

  it('every page and count has a probe or a reason', () => {
    const missing = guarded.filter((name) => !probed.has(name) && !unmeasured.has(name));
    expect(missing, 'add a probe in test/support/growth, or a reason in its unmeasured.ts').toEqual([]);
  });

  it('no reason is left for an operation that was removed or has a probe', () => {
    expect([...unmeasured.keys()].filter((name) => probed.has(name) || !guarded.includes(name))).toEqual([]);
  });
});

describe('with collections of ten times the size', () => {
  let folder: TempDir;
  let results: Growth[];
  const chosen = probes.filter(({ name }) => new RegExp(process.env['STARLING_PROBES'] ?? '').test(name));

  beforeAll(async () => {
    folder = await createTempDir('growth');
    results = await measureGrowth(await createFreshData(join(folder.path, 'data')), chosen);
  }, 1_200_000);
  afterAll(() => folder.remove());

  for (const [index, { name, exemption, buffersPerItemMax, caches }] of chosen.entries())
    it(`${name} ${exemption ? 'still needs its exemption' : 'costs at most twice as much'}`, () => {
      const growth = results[index]!;
      if (!caches) expect(growth.large.statements, 'a cache hides the query').toBeGreaterThan(0);
      const grows = measures.some((measure) => ratioOf(growth, measure) > ratioMax);
      expect(grows, describeGrowth(growth)).toBe(exemption !== undefined);
      if (buffersPerItemMax === undefined) return;
      expect(ratioOf(growth, 'statements'), describeGrowth(growth)).toBeLessThanOrEqual(ratioMax);
      const buffersPerItem = (growth.large.buffers - growth.small.buffers) / (sizes.large - sizes.small);
      expect(buffersPerItem, describeGrowth(growth)).toBeLessThanOrEqual(buffersPerItemMax);
    });
});

function describeGrowth({ small, large }: Growth): string {
  const totals = measures.map((measure) => `${measure} ${small[measure]} -> ${large[measure]}`).join(', ');
  const [worst] = large.details;
  return worst ? `${totals}\nThe most expensive statement read these rows: ${JSON.stringify(worst.scans)}\n${worst.text}\n` : totals;
}
