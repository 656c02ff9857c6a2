import { expect } from 'vitest';
import { soakMinutes } from './soak.ts';

type Limits = Record<'toBeLessThan' | 'toBeGreaterThan' | 'toBeGreaterThanOrEqual', (limit: number) => void>;

const isChecked = soakMinutes > 0 || process.env['STARLING_CHECK_TIMING'] === '1';

const unchecked: Limits = { toBeLessThan() {}, toBeGreaterThan() {}, toBeGreaterThanOrEqual() {} };

/**
 * `expect` for a value that depends on the machine's speed, such as elapsed time. The limit only applies in the soak, or with
 * `STARLING_CHECK_TIMING=1`. Prefer a manual clock, a count or an ordering, which are checked in every run.
 */
export function expectTiming(measured: number, message?: string): Limits {
  return isChecked ? expect.soft(measured, message) : unchecked;
}
