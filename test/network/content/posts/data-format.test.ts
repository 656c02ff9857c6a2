import { expect, test } from 'vitest';
import { definitionOf, type Command } from '../../../../src/actors/decider.ts';
import { limits } from '../../../../src/config/limits.ts';
import { decider } from '../../../../src/network/commands.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { encodeData } from '../../../../src/network/model/values/data-input.ts';
import { post1 } from '../../../support/given.ts';

const nested = (depth: number): object => (depth === 1 ? {} : { a: nested(depth - 1) });
const largestText = 'é'.repeat((limits.dataBytesMax - '{"a":""}'.length) / 2);
const circular: Record<string, unknown> = {};
circular['self'] = circular;

test('encodes data in a canonical form that never changes', () => {
  const data = { b: [1.0, -0, 1e-7, { z: null, y: true }], a: 'é\n"🏃', 9: 0, 10: 0, omitted: undefined, constructor: 'Ferrari' };
  expect(encodeData(data)).toBe('{"10":0,"9":0,"a":"é\\n\\"🏃","b":[1,0,1e-7,{"y":true,"z":null}],"constructor":"Ferrari"}');
});

test('accepts data at the limits', () => {
  for (const data of [{ a: largestText }, nested(limits.dataDepthMax), { a: -Number.MAX_SAFE_INTEGER }])
    expect(JSON.parse(encodeData(data))).toEqual(data);
});

test.each<[string, unknown, string]>([
  ['an array', [], 'must be a JSON object'],
  ['a string', '{}', 'must be a JSON object'],
  ['one byte too many', { a: `${largestText}.` }, 'at most 4096 bytes'],
  ['one level too many', nested(limits.dataDepthMax + 1), 'at most 16 levels'],
  ['a circular object', circular, 'at most 16 levels'],
  ['NUL', { a: ['\0'] }, '"data.a[0]" contains an invalid character'],
  ['an unpaired surrogate in a key', { '\ud800': 1 }, 'invalid character'],
  ['__proto__', JSON.parse('{"a":{"__proto__":1}}'), '"data.a.__proto__"'],
  ['constructor.prototype', { constructor: { prototype: 1 } }, 'prototype pollution'],
  ['NaN', { a: NaN }, 'must be a number between'],
  ['a 64-bit id', { a: 2 ** 53 }, 'as strings'],
  ['a date', { a: new Date(0) }, '"data.a" is not a JSON value'],
  ['a bigint', { a: 1n }, 'not a JSON value'],
])('rejects %s', (_, data, message) => expect(() => encodeData(data)).toThrow(message));

const content = { postId: post1, text: 'hi', details: { language: 'en' } };
const create = { type: 'CreatePost', ...content } as const;
const edit = { type: 'EditPost', ...content, number: 1, formerHandles: [], asked: '', changesNothing: false } as const;
const details = { data: '{}' };

test.each<Command>([
  { ...create, details },
  { ...create, refused: true },
  { ...edit, details },
  { ...edit, changesData: true },
  { ...edit, refused: true },
])('sends %j intact', (command) => {
  expect(definitionOf(command, decider).parse({ ...command })).toEqual(command);
});

test('writes events with data only when every node can read them', () => {
  expect(eventTypes.PostCreated.oldest!({ ...create, type: 'PostCreated', details }).generation).toBe(5);
  expect(eventTypes.PostEdited.oldest!({ ...edit, type: 'PostEdited', details }).generation).toBe(5);
});

test('keeps the released fingerprint of a post without data', () => {
  expect(definitionOf(create, decider).fingerprintFields(create)).toEqual(['hi', null, null, null, 'en', null]);
});
