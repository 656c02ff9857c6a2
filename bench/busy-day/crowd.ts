import { createReadStream, existsSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Distribution } from '../../src/operations/load/distribution.ts';
import type { Second } from '../../src/operations/load/run-load.ts';
import { startProgram } from './program.ts';

const scenario = fileURLToPath(new URL('people.ts', import.meta.url));

export interface CrowdOptions {
  readonly url: string;
  /** Of the generated network. */
  readonly people: number;
  /** For its records. */
  readonly folder: string;
}

export type Crowd = Awaited<ReturnType<typeof startCrowd>>;

/** `starling load`. Resolves when its turns have begun. */
export async function startCrowd({ url, people, folder }: CrowdOptions, plan: Record<'rate' | 'duration' | 'ramp' | 'seed', number>) {
  const users = 2 * Math.min(150, Math.max(10, Math.round(people / 400)));
  const options = { url, scenario, users, records: folder, out: join(folder, 'load.json'), ...plan };
  const args = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
  const program = startProgram(['load', ...args], `${folder}.log`, { GENERATED_PEOPLE: String(people) });
  const file = join(folder, 'seconds.ndjson');
  const all: Second[] = [];
  let start = 0;

  /** Those that have ended. */
  async function seconds(): Promise<readonly Second[]> {
    const written = existsSync(file) ? await text(createReadStream(file, { start })) : '';
    for (const line of written.split('\n').slice(0, -1)) {
      all.push(JSON.parse(line) as Second);
      start += Buffer.byteLength(line) + 1;
    }
    return all;
  }

  while ((await seconds()).length === 0) {
    if (!program.isRunning()) throw new Error(`the load did not begin: ${program.output()}`);
    await sleep(250);
  }
  return { ...program, folder, seconds };
}

/** A system whose median page takes longer does not keep up. */
const keepsUpMs = 100;
const windowSeconds = 3;

/** Raises the rate until the system does not keep up any more. Returns the most turns a second with which it did. */
export async function findFullLoad(options: CrowdOptions): Promise<number> {
  const crowd = await startCrowd(options, { rate: 20_000, duration: 400, ramp: 400, seed: 1 });
  const keepsUp = (second: Second) => {
    const { pages, errors } = sumOf([second]);
    return pages.count > 0 && pages.p50 < keepsUpMs && errors === 0;
  };
  let full = 0;
  while (crowd.isRunning()) {
    await sleep(500);
    const last = (await crowd.seconds()).slice(-windowSeconds);
    if (last.length < windowSeconds) continue;
    if (!last.some(keepsUp)) break;
    if (last.every(keepsUp)) full = Math.max(full, sumOf(last).turns / windowSeconds);
  }
  await crowd.stop();
  if (full === 0) throw new Error('the system keeps up with no load at all: is the machine busy? --rate sets one');
  return full;
}

export function sumOf(seconds: readonly Second[]) {
  const latencyOf = (...names: string[]) => {
    const sum = new Distribution();
    for (const { figures } of seconds) for (const name of names) if (figures.operations[name]) sum.add(figures.operations[name]);
    return sum.toJSON();
  };
  return {
    pages: latencyOf('home', 'profile', 'thread'),
    writes: latencyOf('post', 'like', 'repost'),
    // Each turn has exactly one of these.
    turns: latencyOf('home', 'profile', 'post').count,
    errors: seconds.flatMap(({ figures }) => Object.values(figures.errors)).reduce((sum, count) => sum + count, 0),
  };
}
