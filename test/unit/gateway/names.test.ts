import { describe, expect, test } from 'vitest';
import { parseName } from '../../../src/network/identity/accounts/names.ts';
import { checkStorable } from '../../../src/network/model/values/storable.ts';

describe('text validation', () => {
  test('rejects NUL and unpaired surrogates, which cannot be stored unchanged', () => {
    expect(() => checkStorable('a\0b', 'text')).toThrow('"text" contains an invalid character: NUL or an unpaired surrogate.');
    expect(() => checkStorable('a\ud800', 'text')).toThrow(/surrogate/);
    expect(() => checkStorable('\udc00a', 'text')).toThrow(/surrogate/);
    expect(() => checkStorable('👩‍👩‍👧 \u202e ok \ufffd', 'text')).not.toThrow();
  });

  test('trims display names and limits their length', () => {
    expect(parseName('  Ada Lovelace ')).toBe('Ada Lovelace');
    expect(parseName(' \t ')).toBeUndefined();
    expect(parseName('👩‍👩‍👧'.repeat(50))).toHaveLength(400);
    expect(() => parseName('x'.repeat(51))).toThrow('The name can have at most 50 characters.');
    expect(() => parseName(`a${'\u0301'.repeat(1_000)}`)).toThrow('This text is larger than 1024 bytes.');
  });

  test('rejects display names with line breaks, control characters or bidi overrides', () => {
    for (const character of ['\n', '\u0085', '\u2028', '\u2029', '\u0007', '\u202e', '\u2066']) {
      expect(() => parseName(`a${character}b`)).toThrow('The name cannot contain line breaks or control characters.');
    }
    expect(parseName('עדה לאבלייס')).toBe('עדה לאבלייס');
  });

  test('treats an invisible display name as empty', () => {
    for (const invisible of ['', '\u200b\u200d', '\u3164', '\u2800', '\u00a0\ufeff']) expect(parseName(invisible)).toBeUndefined();
    expect(parseName('👩‍👩‍👧')).toBe('👩‍👩‍👧');
  });
});
