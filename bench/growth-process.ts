import { measureGrowth, worstGrowth } from '../test/support/growth/measure.ts';
import { serveCalls } from './calls.ts';

// The measurement starts a node in its own process, whose failure must not end the benchmark.
const handlers = {
  async measure(directory: string): Promise<{ name: string; ratio: number; compared: number; exempt: readonly string[] }> {
    const results = await measureGrowth(directory);
    const exempt = results.filter(({ exemption }) => exemption).map(({ name }) => name);
    return { ...worstGrowth(results), compared: results.length - exempt.length, exempt };
  },
};
export type GrowthCalls = typeof handlers;

serveCalls(handlers);
