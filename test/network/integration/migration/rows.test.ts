import { expect, test } from 'vitest';
import { migrationBytesMax, migrationRowsMax } from '../../../../client/src/limits.ts';
import { limits } from '../../../../src/config/limits.ts';
import { parseDate } from '../../../../src/network/integration/migration/rows/dates.ts';
import { parseLines } from '../../../../src/network/integration/migration/rows/parse.ts';

const now = Date.UTC(2026, 0, 1);
const post = { type: 'post', id: 1, author: 2, text: 'Hi', createdAt: '2020-02-03T04:05:06Z' };

test.each([
  ['2020-02-03T04:05:06Z', '2020-02-03T04:05:06.000Z'],
  ['2020-02-03 04:05:06.123456+01', '2020-02-03T03:05:06.123Z'],
  ['2020-02-03T04:05:06-0530', '2020-02-03T09:35:06.000Z'],
  ['2020-02-03 04:05:06 UTC', '2020-02-03T04:05:06.000Z'],
  ['2020-02-03T04:05', '2020-02-03T04:05:00.000Z'],
  ['2020-02-03', '2020-02-03T00:00:00.000Z'],
])('reads the date %s', (text, iso) => expect(parseDate(text)).toBe(Date.parse(iso)));

test.each(['2021-02-30T00:00:00Z', '2021-13-01', '2020-02-03T25:00:00Z', '03/02/2020', '1580702706', ''])('rejects the date "%s"', (text) =>
  expect(parseDate(text)).toBeUndefined(),
);

test.each([
  ['{"type": "post", "id": 1', 'not a complete JSON object'],
  ['[{"type": "user", "id": 1}]', 'without an enclosing array'],
  [{ type: 'message' }, '"type" must be one of'],
  [{ type: 'channel', id: 1, name: 'Club' }, '"access" is missing'],
  [{ type: 'channel', id: 1, name: 'Club', access: 'private' }, '"access" must be OPEN, APPROVAL or INVITATION'],
  [{ type: 'membership', user: 1, channel: 1, role: 'pending' }, '"role" must be'],
  [{ type: 'record', user: 1, collection: 'reactions', key: '{post}:x' }, '"post" is missing'],
  [{ type: 'block', blocker: 1, blocked: 1 }, 'cannot block themselves'],
  [{ ...post, deleted: 1 }, '"deleted" must be true or false'],
  [{ ...post, topics: ['no colon'] }, '"topics" can have'],
  [{ ...post, updatedAt: 5 }, '"updatedAt" must be'],
  [{ ...post, deleted_at: '2021-01-01' }, 'Unknown field "deleted_at"'],
  [{ ...post, visibility: 'direct' }, '"visibility" must be'],
  [{ ...post, createdAt: '2026-01-01T00:06:00Z' }, 'in the future'],
  [{ ...post, createdAt: '1969-12-31' }, '1970 or later'],
  [{ ...post, createdAt: null }, '"createdAt" is missing'],
  [{ ...post, id: 2 ** 53 }, 'integer below 2^53'],
  [{ ...post, text: ' ' }, 'needs "text" or "data"'],
  [{ ...post, text: 'a\0' }, 'without NUL'],
  [{ ...post, inReplyTo: '1' }, 'reply to itself'],
  [{ ...post, data: '{}' }, 'must be a JSON object'],
  [{ type: 'user', id: 1, locked: 'yes' }, '"locked" must be true or false'],
  [{ type: 'user', id: 1, handle: 'José' }, '"handle" must have'],
  [{ type: 'user', id: 1, data: { text: 'x'.repeat(1_024) } }, 'at most 1024 bytes'],
  [{ type: 'follow', follower: 1, followee: '1' }, 'cannot follow themselves'],
  [{ type: 'like', user: 1, post: 1, emoji: ':fire:' }, '"emoji" must be exactly one Unicode emoji'],
  [{ type: 'like', user: 1 }, '"post" is missing'],
])('explains what is wrong with %j', (row, message) =>
  expect(parseLines(['', typeof row === 'string' ? row : JSON.stringify(row)], 7, now)).toEqual({
    rows: [],
    invalid: [{ line: 8, code: 'row-invalid', message: expect.stringContaining(message) }],
  }),
);

test('the client fills a batch up to the limits of the server', () =>
  expect({ migrationRowsMax, migrationBytesMax }).toEqual({
    migrationRowsMax: limits.migrationRowsMax,
    migrationBytesMax: limits.migrationBytesMax,
  }));
