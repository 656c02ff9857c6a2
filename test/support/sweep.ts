import { readFileSync } from 'node:fs';
import { soakMinutes } from './soak.ts';

// A sweep repeats one scenario with each of several faults or inputs, and restarts real processes every time. CI runs a sample that
// depends on the commit, so a failure can be repeated, and a few commits cover every case. The soak and STARLING_SWEEP=all run them all.

const { commit } = JSON.parse(readFileSync(new URL('../../dist/build.json', import.meta.url), 'utf8')) as { commit: string };
const isComplete = soakMinutes > 0 || process.env['STARLING_SWEEP'] === 'all' || !/^[0-9a-f]{7}/.test(commit);

/** Returns every third case, and at least one. */
export function sweep<Case>(cases: readonly Case[]): readonly Case[] {
  if (isComplete) return cases;
  const step = Math.min(3, cases.length);
  const first = Number.parseInt(commit.slice(0, 7), 16) % step;
  return cases.filter((_, index) => index % step === first);
}
