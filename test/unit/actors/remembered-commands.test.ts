import { fc } from '../../support/fast-check.ts';
import { expect, test } from 'vitest';
import { hashCommandId, RecentCommands } from '../../../src/actors/runtime/recent-commands.ts';
import type { CommandId } from '../../../src/events/ids.ts';

const bounds = { rememberedCommandsMin: 3, rememberedCommandsMax: 20, rememberedCommandsMs: 10_000 };
const second = 1_000;

test('retains a minimum number of commands, regardless of age', () => {
  const commands = new RecentCommands(undefined, bounds);
  for (let n = 0; n < 10; n++) commands.add(n, n, n * 1_000 * second);
  expect(commands.size).toBe(3);
  expect([6, 7, 8, 9].map((n) => commands.findCommits(n))).toEqual([[], [7], [8], [9]]);
});

test('retains recent commands beyond the minimum', () => {
  const commands = new RecentCommands(undefined, bounds);
  for (let n = 0; n < 10; n++) commands.add(n, n, n * second);
  expect(commands.size).toBe(10);
  expect(commands.findCommits(0)).toEqual([0]);
});

test('expires commands with future timestamps no later than the commands that follow them', () => {
  const commands = new RecentCommands(undefined, bounds);
  const ahead = 1_000_000 * second;
  for (let n = 0; n < 5; n++) commands.add(n, n, ahead + n * second);
  for (let n = 5; n < 10; n++) commands.add(n, n, n * second);
  expect(commands.size).toBe(10);
  // If the first five timestamps were trusted, nothing would expire.
  for (let n = 10; n < 20; n++) commands.add(n, n, n * 10 * second);
  expect(commands.size).toBe(3);
});

test('evicts the oldest commands at the maximum', () => {
  const commands = new RecentCommands(undefined, bounds);
  for (let n = 0; n < 100; n++) commands.add(n, n, 0);
  expect(commands.size).toBe(20);
  expect(commands.findCommits(79)).toEqual([]);
  expect(commands.findCommits(80)).toEqual([80]);
});

test('agrees with a plain list, with and without an index', async () => {
  const step = fc.record({ hash: fc.nat(30), pauseMs: fc.constantFrom(0, 1, 500, 5_000, -30_000) });
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 1, maxLength: 1_500, size: 'max' }),
      fc.constantFrom(3, 200, 900),
      (steps, rememberedCommandsMin) => {
        const own = { rememberedCommandsMin, rememberedCommandsMax: 1_000, rememberedCommandsMs: 60_000 };
        const commands = new RecentCommands(undefined, own);
        let time = 1_000_000_000;
        const plain: { hash: number; version: number; time: number }[] = [];
        let first = 0;
        for (const [version, { hash, pauseMs }] of steps.entries()) {
          time += pauseMs;
          commands.add(hash, version, time);
          plain.push({ hash, version, time });
          // A command's effective time is the earliest among itself and all later commands.
          let earliest = time;
          for (let n = version; n >= first; n--) {
            earliest = Math.min(earliest, plain[n]!.time);
            if (earliest < time - 60_000 && n < plain.length - rememberedCommandsMin) first = n + 1;
          }
        }
        const kept = plain.slice(Math.max(first, plain.length - 1_000));
        for (const { hash } of steps.slice(0, 30)) {
          const versions = commands.findCommits(hash);
          // Every required entry is present, and any extra entry is correct.
          expect(versions).toEqual(expect.arrayContaining(kept.filter((each) => each.hash === hash).map((each) => each.version)));
          expect(versions.filter((version) => plain[version]!.hash !== hash)).toEqual([]);
          expect(versions).toEqual(versions.toSorted((a, b) => b - a));
        }
        expect(commands.size).toBeLessThanOrEqual(1_000);
        const again = new RecentCommands(commands.packed(), own);
        for (const other of [commands, again]) other.add(7, steps.length, time);
        expect(again.packed()).toEqual(commands.packed());
        expect(again.findCommits(7)).toEqual(commands.findCommits(7));
      },
    ),
    { numRuns: 60 },
  );
});

test('takes at most 32 bytes for each of many commands', () => {
  const commands = new RecentCommands();
  let bytesMax = 0;
  for (let n = 0; n < 20_000; n++) {
    commands.add(n, n, n);
    if (n > 1_000 && n % 97 === 0) bytesMax = Math.max(bytesMax, commands.bytes / commands.size);
  }
  expect(bytesMax).toBeLessThanOrEqual(32);
});

test('stores commit numbers beyond 32 bits', () => {
  const commands = new RecentCommands(undefined, bounds);
  for (const commit of [2 ** 32 - 1, 2 ** 32, Number.MAX_SAFE_INTEGER]) commands.add(1, commit, 0);
  expect(commands.findCommits(1)).toEqual([Number.MAX_SAFE_INTEGER, 2 ** 32, 2 ** 32 - 1]);
});

test('can be restored from an empty packed form', () => {
  const commands = new RecentCommands(new RecentCommands().packed());
  commands.add(1, 5, 0);
  expect(commands.findCommits(1)).toEqual([5]);
});

test('command id hashes differ between logs', () => {
  const id = 'client-1' as CommandId;
  expect(hashCommandId(id, 'a')).toBe(hashCommandId(id, 'a'));
  expect(hashCommandId(id, 'a')).not.toBe(hashCommandId(id, 'b'));
  expect(hashCommandId(id, 'a')).toBeLessThan(2 ** 32);
});

test('command id hashes never change, because snapshots store them', () => {
  expect(hashCommandId('client-1' as CommandId, 'a')).toMatchInlineSnapshot(`2821344377`);
});
