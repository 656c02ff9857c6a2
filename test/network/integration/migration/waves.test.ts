import { expect, test } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { toWaves, type Write } from '../../../../src/network/integration/migration/waves.ts';
import { fc } from '../../../support/fast-check.ts';

const toWrite = (actor: number, list: number, time: number, after?: Write): Write => ({
  userId: String(actor) as UserId,
  actor: '',
  command: { type: 'UpdateProfile' },
  order: { list: String(list), time },
  after,
});

test('waves keep the order within each actor and each list, and separate a write from the one that it needs', () =>
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(5), fc.nat(2), fc.nat(60)), { size: 'medium' }), fc.constantFrom(3, Infinity), (given, spanMs) => {
      const writes: Write[] = [];
      for (const [actor, list, after] of given) writes.push(toWrite(actor, list, writes.length, writes[after]));
      const waves = toWaves(writes, spanMs);
      const sent = waves.flat(2);
      const waveOf = (write: Write | undefined) => waves.findIndex((wave) => wave.flat().includes(write!));
      const misplaced = writes.filter((write, index) => {
        const isTooLate = (earlier: Write, at: number) => {
          const sharesList = earlier.order!.list === write.order!.list;
          if (sharesList && index - at > spanMs && waveOf(earlier) === waveOf(write)) return true;
          return (sharesList || earlier.userId === write.userId) && sent.indexOf(earlier) > sent.indexOf(write);
        };
        return waveOf(write) <= waveOf(write.after) || writes.slice(0, index).some(isTooLate);
      });
      expect([sent.length, misplaced]).toEqual([writes.length, []]);
    }),
  ));

test('the posts of different authors share a wave, however distant their dates', () =>
  expect(
    toWaves(
      Array.from({ length: 500 }, (_, index) => toWrite(index, 0, index * 1e9)),
      Infinity,
    ),
  ).toHaveLength(1));
