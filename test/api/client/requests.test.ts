import { parse } from 'graphql';
import sharp from 'sharp';
import { describe, expect, test } from 'vitest';
import { StarlingError } from '../../../client/src/node.ts';
import { parseLogId } from '../../../src/events/ids.ts';
import { formatPosition, parsePosition } from '../../../src/events/position.ts';
import { createPost, openClient, post, postCount, useSystem } from './fixture.ts';

const setUp = useSystem();

describe('after a lost response', () => {
  test('does not repeat a mutation that has no commandId, even in a fragment beside an idempotent one', async () => {
    const { client, proxy, handle } = await setUp();
    const login = `login(input: { handle: "${handle}", password: "correct horse battery" }) { __typename }`;
    const mixed = `mutation { lockAccount { __typename } ...F } fragment F on Mutation { ... { like: ${login} } }`;
    for (const document of [`mutation { ${login} }`, mixed]) {
      proxy.faults = ['drop'];
      await expect(client.request(document)).rejects.toMatchObject({ code: 'NOT_IDEMPOTENT', mayHaveSucceeded: true });
    }
    expect((await client.request('{ sessions { __typename } }')).sessions).toHaveLength(3);
  });

  const field = 'createPost(input: { text: "Hi" }) { __typename }';
  test.for([
    ['an input variable', 'mutation ($x: CreatePostInput!) { createPost(input: $x) { __typename } }', 1],
    ['an inline input', `# A comment\nmutation { ${field} }`, 1],
    ['a null commandId', 'mutation { createPost(input: { text: "Hi", commandId: null }) { __typename } }', 1],
    ['an omitted input', `mutation { lockAccount { __typename } ${field} }`, 1],
    ['aliases and fragments', parse(`fragment F on Mutation { b: ${field} } mutation { a: ${field} ...F ... { c: ${field} } }`), 3],
  ] as const)('a mutation with %s takes effect once', { tags: 'journey' }, async ([, document, count]) => {
    const { client, proxy, system } = await setUp();
    // The third attempt runs as a compiled operation.
    proxy.faults = ['drop', 'drop'];
    await client.request(document, { x: { text: 'Hi' } });
    expect(parsePosition(client.position!)).toEqual((await system.node.log.tail())!.position);
    expect([proxy.requests, await postCount(client)]).toEqual([3, count]);
  });

  test('a mutation that had no effect does not undo a later one of the same request', async () => {
    const { client, proxy } = await setUp();
    const id = await post(client, 'Hi');
    proxy.faults = ['drop'];
    await client.request('mutation ($id: ID!) { unlike(input: { id: $id }) { __typename } like(input: { id: $id }) { __typename } }', {
      id,
    });
    expect(await client.request('query ($id: ID!) { post(id: $id) { likeCount } }', { id })).toEqual({ post: { likeCount: 1 } });
  });

  test('reports an unknown outcome when it runs out of retries', async () => {
    const { client, proxy } = await setUp();
    proxy.faults = ['drop', { status: 502 }];
    await expect(client.request(createPost, { text: 'Hi' }, { retries: 1 })).rejects.toMatchObject({
      code: 'NETWORK_ERROR',
      mayHaveSucceeded: true,
    });
  });

  test('uploads an image again', async () => {
    const { client, proxy } = await setUp();
    const bytes = await sharp({ create: { width: 8, height: 6, channels: 3, background: 'red' } })
      .png()
      .toBuffer();
    const details = { description: 'Red', focus: { x: 0.5, y: -1 } };
    proxy.faults = ['drop'];
    expect(await client.upload(new Blob([bytes]), details)).toMatchObject({ width: 8, ...details });
    await expect(client.upload(new Blob(['text']))).rejects.toMatchObject({ code: 'media-unreadable' });
  });
});

test("keeps the caller's own commandId", async () => {
  const { client } = await setUp();
  const document = 'mutation { createPost(input: { text: "Hi", commandId: "mine" }) { post { id } } }';
  expect(await client.request(document)).toEqual(await client.request(document));
});

describe('errors', () => {
  test('throws user errors that the document does not select', async () => {
    const { client } = await setUp();
    const error: unknown = await client.request(createPost, { text: '' }).catch((thrown) => thrown);
    expect(error).toBeInstanceOf(StarlingError);
    expect(error).toMatchObject({
      code: 'post-empty',
      mayHaveSucceeded: false,
      userErrors: [{ field: ['input', 'text'], path: ['createPost'], messageId: expect.any(String) }],
    });
  });

  test('keeps the data and position of a partly rejected request', async () => {
    const { client } = await setUp();
    const document = 'mutation { a: createPost(input: { text: "Hi" }) { post { text } } b: createPost(input: { text: "" }) { position } }';
    await expect(client.request(document)).rejects.toMatchObject({
      mayHaveSucceeded: true,
      userErrors: [{ path: ['b'] }],
      data: { a: { post: { text: 'Hi' } } },
    });
    expect(client.position).toBeDefined();
  });

  test('does not retry an invalid document, a wrong token or a wrong URL', async () => {
    const { client, proxy } = await setUp();
    await expect(client.request('mutation { nothing }')).rejects.toMatchObject({ code: 'BAD_USER_INPUT', mayHaveSucceeded: false });
    await expect(postCount(openClient({ url: proxy.url, token: 'wrong' }))).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
    proxy.faults = [{ status: 404 }];
    await expect(postCount(client)).rejects.toMatchObject({ code: 'UNEXPECTED_RESPONSE' });
    expect(proxy.requests).toBe(3);
  });

  test('knows that a refused connection had no effect', async () => {
    const { client, proxy } = await setUp();
    await proxy.close();
    await expect(client.request(createPost, { text: 'Hi' }, { retries: 0 })).rejects.toMatchObject({
      code: 'NETWORK_ERROR',
      mayHaveSucceeded: false,
    });
  });

  test('waits for a short rate limit, and reports a long one', async () => {
    const { client, proxy } = await setUp();
    proxy.faults = [
      { status: 429, retryAfter: '1' },
      { status: 429, retryAfter: '20' },
    ];
    await expect(post(client, 'Hi')).rejects.toMatchObject({ code: 'RATE_LIMITED', retryAfterMs: 20_000, mayHaveSucceeded: false });
  });

  test('a timeout, a signal and close() each end a request that hangs', async () => {
    const { client, proxy } = await setUp();
    proxy.faults = ['hang', 'hang', 'hang'];
    const controller = new AbortController();
    const [aborted, closed] = [client.request('{ __typename }', {}, { signal: controller.signal }), postCount(client)];
    await expect(client.request(createPost, { text: 'Hi' }, { timeoutMs: 100 })).rejects.toMatchObject({
      code: 'TIMEOUT',
      mayHaveSucceeded: true,
    });
    controller.abort();
    await expect(aborted).rejects.toBe(controller.signal.reason);
    client.close();
    await expect(closed).rejects.toMatchObject({ code: 'CLOSED' });
    await expect(postCount(client)).rejects.toMatchObject({ code: 'CLOSED' });
  });

  test.for([{ commandId: 7 }, { commandId: '' }, { commandId: 'x'.repeat(91) }, { isRetry: true }])(
    'the server rejects the extensions %j',
    async (extensions) => {
      const { system } = await setUp();
      const body = JSON.stringify({ query: createPost, variables: { text: 'Hi' }, extensions });
      const response = await fetch(`${system.urls[0]}/graphql`, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
      expect([response.status, await response.text()]).toEqual([400, expect.stringContaining('extensions.commandId')]);
    },
  );
});

describe('positions', () => {
  test('a query on another gateway waits for a position that was handed over', async () => {
    const { client, system, token } = await setUp();
    await post(client, 'First');
    const last = parsePosition(client.position!)!;
    const other = openClient({ url: system.urls[1], token });
    other.advanceTo(formatPosition({ ...last, commit: last.commit + 1, index: 0 }));
    const count = postCount(other);
    await expect.poll(() => system.node.readSide!.caughtUp.hasWaiters('network')).toBe(true);
    await post(client, 'Second');
    expect(await count).toBe(2);
  });

  test.for([
    ['restored from a backup', { logId: parseLogId('0190a3c2-0000-7000-8000-000000000000')! }],
    ['rolled back to a snapshot', { commit: 1_000_000 }],
  ] as const)('drops the position of a log that was %s', async ([, change]) => {
    const { client } = await setUp();
    await post(client, 'Hi');
    const lost = formatPosition({ ...parsePosition(client.position!)!, ...change });
    client.advanceTo(lost);
    expect(await postCount(client)).toBe(1);
    expect(client.position).not.toBe(lost);
  });
});
