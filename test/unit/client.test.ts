import type { TypedDocumentNode } from '@graphql-typed-document-node/core';
import { parse, print } from 'graphql';
import { expect, expectTypeOf, onTestFinished, test, vi } from 'vitest';
import { StarlingError, createClient } from '../../client/src/node.ts';
import { printDocument } from '../../client/src/print.ts';
import { retryDelayMs } from '../../client/src/retry.ts';
import { parseLogId } from '../../src/events/ids.ts';
import { formatPosition } from '../../src/events/position.ts';

const url = 'http://127.0.0.1';

test('prints every kind of node', () => {
  const document = parse(String.raw`
    query Q($a: [Int!]! = [1, -2] @d, $b: In = {}) @d { x: f(a: $a, b: { c: ["", "\"é\n"], d: null, e: 1.5e3, f: ON, g: [] }) @skip(if: false) {
      ...F @d ... on T @d { a } ... { b } } }
    fragment F on T @d { a b } mutation { m }`);
  expect(print(parse(printDocument(document)))).toBe(print(document));
});

test('keeps the newest position', () => {
  const logId = parseLogId('0190a3c2-0000-7000-8000-000000000000')!;
  const at = (commit: number) => formatPosition({ logId, commit, index: 0 });
  const client = createClient({ url });
  for (let commit = 1; commit < 600; commit++) {
    for (const position of [at(commit), at(commit - 1), null]) client.advanceTo(position);
    expect(client.position).toBe(at(commit));
  }
});

test('never retries sooner than the server asks', () => {
  expect(retryDelayMs(new StarlingError('OVERLOADED', '', { retryAfterMs: 3_000 }), 0)).toBe(3_000);
});

test.for([
  ['TIMEOUT', 1],
  ['NOT_CAUGHT_UP', 2],
] as const)('keeps the partial result of a field that fails with %s, in %i attempts', async ([code, attempts]) => {
  const data = { post: { id: '1', extSlow: null } };
  const errors = [{ message: 'Slow', path: ['post', 'extSlow'], extensions: { code } }];
  const fetch = vi
    .spyOn(globalThis, 'fetch')
    .mockResolvedValueOnce(Response.json({ data, errors }))
    .mockRejectedValue(new TypeError('down'));
  onTestFinished(() => fetch.mockRestore());
  await expect(createClient({ url, retries: 1 }).request('{ post { id extSlow } }')).rejects.toMatchObject({ code, data });
  expect(fetch).toHaveBeenCalledTimes(attempts);
});

test.for([
  [{ url: 'localhost:8080' }, '"url" must be'],
  [{ url, serverKey: undefined }, '"serverKey" must be'],
  [{ url, token: 'secret\n' }, '"token" must be'],
  [{ url, token: 'a', serverKey: 'b' }, 'not both'],
  [{ url, tokn: 'a' }, 'Unknown option "tokn"'],
] as const)('rejects the options %j', ([options, message]) => {
  expect(() => createClient(options as never)).toThrow(message);
});

test('infers the result and the variables of a typed document', () => {
  const client = createClient({ url });
  const document: TypedDocumentNode<{ count: number }, { id: string }> = parse('{ count }');
  expectTypeOf(() => client.request(document, { id: '1' })).returns.resolves.toEqualTypeOf<{ count: number }>();
  // @ts-expect-error The variables are required.
  expectTypeOf(() => client.request(document)).toBeFunction();
});
