import { createReadStream, existsSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { Distribution } from '../../src/operations/load/distribution.ts';
import type { Second } from '../../src/operations/load/run-load.ts';
import { startProgram } from '../program.ts';

const scenario = fileURLToPath(new URL('people.ts', import.meta.url));

export interface LoadGeneratorOptions {
  readonly url: string;
  /** The number of users in the generated network. */
  readonly people: number;
  /** The folder for the load generator's records. */
  readonly folder: string;
}

export type LoadGenerator = Awaited<ReturnType<typeof startLoadGenerator>>;

/** Runs `starling load`, and resolves when the measured phase has started. */
export async function startLoadGenerator(
  { url, people, folder }: LoadGeneratorOptions,
  plan: Record<'rate' | 'duration' | 'ramp' | 'seed', number>,
) {
  const users = 2 * Math.min(150, Math.max(10, Math.round(people / 400)));
  const options = { url, scenario, users, records: folder, out: join(folder, 'load.json'), ...plan };
  const args = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
  const program = startProgram(['load', ...args], `${folder}.log`, { GENERATED_PEOPLE: String(people) });
  const file = join(folder, 'seconds.ndjson');
  const all: Second[] = [];
  let start = 0;

  /** Returns the measurements of all completed seconds. */
  async function seconds(): Promise<readonly Second[]> {
    const written = existsSync(file) ? await text(createReadStream(file, { start })) : '';
    for (const line of written.split('\n').slice(0, -1)) {
      all.push(JSON.parse(line) as Second);
      start += Buffer.byteLength(line) + 1;
    }
    return all;
  }

  while ((await seconds()).length === 0) {
    if (!program.isRunning()) throw new Error(`the load did not start: ${program.output()}`);
    await sleep(250);
  }
  return { ...program, folder, seconds };
}

/** The system counts as saturated above this median read latency. */
const keepsUpMs = 100;
const windowSeconds = 3;

/** Ramps up the rate until the system is saturated. Returns the highest sustained rate, in actions per second. */
export async function findCapacity(options: LoadGeneratorOptions): Promise<number> {
  const generator = await startLoadGenerator(options, { rate: 20_000, duration: 400, ramp: 400, seed: 1 });
  const keepsUp = (second: Second) => {
    const { pages, errors } = sumOf([second]);
    return pages.count > 0 && pages.p50 < keepsUpMs && errors === 0;
  };
  let capacity = 0;
  while (generator.isRunning()) {
    await sleep(500);
    const last = (await generator.seconds()).slice(-windowSeconds);
    if (last.length < windowSeconds) continue;
    if (!last.some(keepsUp)) break;
    if (last.every(keepsUp)) capacity = Math.max(capacity, sumOf(last).actions / windowSeconds);
  }
  await generator.stop();
  if (capacity === 0) throw new Error('the system cannot sustain any load: check whether the machine is busy, or set --rate');
  return capacity;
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
    // Each action performs exactly one of these operations.
    actions: latencyOf('home', 'profile', 'post').count,
    errors: seconds.flatMap(({ figures }) => Object.values(figures.errors)).reduce((sum, count) => sum + count, 0),
  };
}
