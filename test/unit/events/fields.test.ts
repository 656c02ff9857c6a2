import { describe, expect, expectTypeOf, test } from 'vitest';
import { accept, defineCommand, type CommandOf } from '../../../src/actors/decider.ts';
import { defineEvent } from '../../../src/events/event-types.ts';
import { repeat } from '../../../src/network/model/declarations/withdrawal.ts';
import { field } from '../../../src/events/fields.ts';
import type { UserId } from '../../../src/events/ids.ts';

const by = '5f0e1a52-9f5e-5c31-8f43-2d7c3a8d2b10' as UserId;

const fields = {
  by: field.userId,
  text: field.text.where((text) => text.length <= 5).personal(),
  until: field.integer.orNull(),
  colors: field.oneOf(['red', 'blue']).list().optional(),
};

describe('an event that is defined by its fields', () => {
  const noted = defineEvent('Noted', { generation: 1, fields, affects: [], ifUndone: 'harmless' });
  const event = { type: 'Noted', by, text: 'hi', until: null } as const;

  test('has version 1, and lists its personal fields', () => {
    expect(noted).toMatchObject({ version: 1, personal: ['text'] });
  });

  test('is stored in the declared order, with null for an absent field', () => {
    expect(noted.toFields(event)).toEqual([by, 'hi', null, null]);
    expect(noted.fromFields([by, 'hi', null, null])).toStrictEqual(event);
    expect(noted.fromFields([by, 'hi', 7, ['red']])).toStrictEqual({ ...event, until: 7, colors: ['red'] });
  });

  test('is not held to the rules for commands', () => {
    expect(noted.fits(['any id', 'longer than five', null, null])).toBe(true);
  });

  test.for<[string, unknown[]]>([
    ['too few fields', [by, 'hi', null]],
    ['too many fields', [by, 'hi', null, null, null]],
    ['an empty id', ['', 'hi', null, null]],
    ['null for text', [by, null, null, null]],
    ['a fraction', [by, 'hi', 1.5, null]],
    ['an unknown item', [by, 'hi', null, ['green']]],
  ])('is corrupt with %s', ([, stored]) => {
    expect(noted.fits(stored)).toBe(false);
  });

  test('must say what it affects', () => {
    // @ts-expect-error -- `affects` is missing
    defineEvent('Noted', { generation: 1, fields });
  });

  test('must say what its loss means, unless undoing it is harmless', () => {
    const declaration = { generation: 1, fields, affects: [], ifUndone: repeat() };
    defineEvent('Noted', { ...declaration, ifLost: 'precaution' });
    // @ts-expect-error -- `ifLost` is missing
    defineEvent('Noted', declaration);
  });
});

describe('a command that is defined by its fields', () => {
  const note = defineCommand('Note', {
    format: 1,
    fields: { ...fields, again: field.flag, isLate: field.boolean.orElse(false) },
    isValid: ({ text, until }) => text !== '' || until === null,
    fingerprint: ['text', 'by'],
    decide: () => accept(),
  });
  const body = { by, text: 'hi', until: 7 };
  const command = { type: 'Note', ...body, isLate: false } as const;

  test('has a type that follows from them', () => {
    expectTypeOf<Pick<CommandOf<typeof note>, 'type' | 'until' | 'colors'>>().toEqualTypeOf<{
      readonly type: 'Note';
      readonly until: number | null;
      readonly colors?: readonly ('red' | 'blue')[];
    }>();
  });

  test('keeps only the declared fields', () => {
    expect(note.parse({ ...body, again: true, other: 1 })).toStrictEqual({ ...command, again: true });
  });

  test('tolerates a malformed value only where the field says so', () => {
    expect(note.parse({ ...body, again: 'yes', isLate: 'yes' })).toStrictEqual(command);
  });

  test.for<[string, object]>([
    ['an invalid id', { by: 'ann' }],
    ['a missing field', { until: undefined }],
    ['text that cannot be stored', { text: '\0' }],
    ['text that fails its condition', { text: 'longer than five' }],
    ['null for an optional field', { colors: null }],
    ['an unknown item', { colors: ['red', 'green'] }],
    ['fields that contradict each other', { text: '' }],
  ])('is malformed with %s', ([, change]) => {
    expect(note.parse({ ...body, ...change })).toBeUndefined();
  });

  test('has its fingerprint in the listed order, and conflicts with every command', () => {
    expect(note.fingerprintFields(command)).toEqual(['hi', by]);
    expect(note.conflictKey(command)).toBeUndefined();
  });
});
