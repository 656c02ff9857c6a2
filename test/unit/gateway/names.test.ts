import { describe, expect, test } from 'vitest';
import { parseName } from '../../../src/network/identity/accounts/names.ts';
import { checkStorable } from '../../../src/network/model/storable.ts';

describe('texts', () => {
  test('with NUL or half a surrogate pair are refused, since they would come back as something else', () => {
    expect(() => checkStorable('a\0b', 'text')).toThrow('"text" contains an invalid character: NUL or an unpaired surrogate.');
    expect(() => checkStorable('a\ud800', 'text')).toThrow(/surrogate/);
    expect(() => checkStorable('\udc00a', 'text')).toThrow(/surrogate/);
    expect(() => checkStorable('👩‍👩‍👧 \u202e ok \ufffd', 'text')).not.toThrow();
  });

  test('names are one line of at most 50 graphemes, without space around', () => {
    expect(parseName('  Ada Lovelace ')).toBe('Ada Lovelace');
    expect(parseName(' \t ')).toBeUndefined();
    expect(parseName('👩‍👩‍👧'.repeat(50))).toHaveLength(400);
    expect(() => parseName('x'.repeat(51))).toThrow('The name can have at most 50 characters (1024 bytes).');
    expect(() => parseName(`a${'\u0301'.repeat(1_000)}`)).toThrow('The name can have at most 50 characters (1024 bytes).');
  });

  test('names do not break their line, nor turn the direction of what stands around them', () => {
    for (const character of ['\n', '\u0085', '\u2028', '\u2029', '\u0007', '\u202e', '\u2066']) {
      expect(() => parseName(`a${character}b`)).toThrow('The name cannot contain line breaks or control characters.');
    }
    expect(parseName('עדה לאבלייס')).toBe('עדה לאבלייס');
  });

  test('names that show nothing count as none', () => {
    for (const nothing of ['', '\u200b\u200d', '\u3164', '\u2800', '\u00a0\ufeff']) expect(parseName(nothing)).toBeUndefined();
    expect(parseName('👩‍👩‍👧')).toBe('👩‍👩‍👧');
  });
});
