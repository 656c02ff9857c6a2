import { fc } from '../../support/fast-check.ts';
import { describe, expect, it } from 'vitest';
import { parseLogId, type LogId } from '../../../src/events/ids.ts';
import {
  comparePositions,
  formatPosition,
  lastPositionOf,
  parsePosition,
  packPosition,
  unpackPosition,
  type Position,
} from '../../../src/events/position.ts';
import { limits } from '../../../src/config/limits.ts';

const positions: fc.Arbitrary<Position> = fc.record({
  logId: fc.uuid() as unknown as fc.Arbitrary<LogId>,
  commit: fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER }),
  index: fc.integer({ min: 0, max: limits.eventsPerCommitMax - 1 }),
});
const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

describe('a position', () => {
  it('round-trips through its opaque form', async () => {
    await fc.assert(fc.property(positions, (position) => void expect(parsePosition(formatPosition(position))).toEqual(position)));
  });

  it('has a stable opaque form', () => {
    const logId = parseLogId('01234567-89ab-4cde-8f01-23456789abcd') as LogId;
    expect(formatPosition({ logId, commit: 123_456_789, index: 42 })).toBe('AQEjRWeJq0zejwEjRWeJq80AAAAAB1vNFQAqp4CHiQ');
  });

  it('is rejected if any character is changed', async () => {
    await fc.assert(
      fc.property(positions, fc.nat(41), fc.nat(62), (position, at, other) => {
        const text = formatPosition(position);
        const letters = alphabet.replace(text[at] as string, '');
        expect(parsePosition(text.slice(0, at) + letters[other] + text.slice(at + 1))).toBeUndefined();
      }),
    );
  });

  it('is rejected if it is truncated, extended or arbitrary text', async () => {
    await fc.assert(
      fc.property(positions, fc.nat(41), (position, length) => {
        const text = formatPosition(position);
        expect(parsePosition(text.slice(0, length))).toBeUndefined();
        expect(parsePosition(`${text}A`)).toBeUndefined();
      }),
    );
    await fc.assert(fc.property(fc.string(), (text) => void expect(parsePosition(text)).toBeUndefined()));
    expect(parsePosition('A'.repeat(42))).toBeUndefined();
  });

  it('is rejected if it is out of range, even with a valid checksum', () => {
    const position: Position = { logId: parseLogId('01234567-89ab-4cde-8f01-23456789abcd') as LogId, commit: 7, index: 0 };
    expect(parsePosition(formatPosition({ ...position, index: limits.eventsPerCommitMax - 1 }))).toBeDefined();
    expect(parsePosition(formatPosition({ ...position, index: limits.eventsPerCommitMax }))).toBeUndefined();
    expect(parsePosition(formatPosition({ ...position, commit: 2 ** 53 }))).toBeUndefined();
  });

  it('round-trips through its SQL value, as a bigint or a string', async () => {
    await fc.assert(
      fc.property(positions, (position) => {
        const place = packPosition(position);
        expect(unpackPosition(position.logId, place)).toEqual(position);
        expect(unpackPosition(position.logId, String(place))).toEqual(position);
        expect(place).toBeLessThan(2n ** 63n);
      }),
    );
  });

  it('sorts in the same order as its SQL value', async () => {
    await fc.assert(
      fc.property(positions, positions, (a, b) => {
        const [placeA, placeB] = [packPosition(a), packPosition(b)];
        expect(Math.sign(comparePositions(a, b))).toBe(placeA < placeB ? -1 : Number(placeA > placeB));
      }),
    );
  });

  it('of a commit is that of its last event', () => {
    const logId = parseLogId('01234567-89ab-4cde-8f01-23456789abcd') as LogId;
    expect(lastPositionOf(logId, { commit: 7, events: [1, 2, 3] })).toEqual({ logId, commit: 7, index: 2 });
  });
});
