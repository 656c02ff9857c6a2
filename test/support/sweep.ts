import { readFileSync } from 'node:fs';
import { soakMinutes } from './soak.ts';

// A fault sweep repeats one scenario with a fault at each of many points, and restarts real processes every time. CI runs a sample that
// depends on the commit, so a failure can be repeated, and a few commits cover every case. The soak and STARLING_SWEEP=all run them all.

const { commit } = JSON.parse(readFileSync(new URL('../../dist/build.json', import.meta.url), 'utf8')) as { commit: string };
const isComplete = soakMinutes > 0 || process.env['STARLING_SWEEP'] === 'all' || !/^[0-9a-f]{7}/.test(commit);

/** Returns the first and the last case, and a third of the others. */
export function sweep<Case>(cases: readonly Case[]): readonly Case[] {
  if (isComplete) return cases;
  const third = Number.parseInt(commit.slice(0, 7), 16) % 3;
  return cases.filter((_, index) => index === 0 || index === cases.length - 1 || index % 3 === third);
}
