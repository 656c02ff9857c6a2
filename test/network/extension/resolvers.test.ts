import { GraphQLError } from 'graphql';
import { describe, expect, test } from 'vitest';
import type { Context, Resolver } from '../../../bin/extension.d.ts';
import { limits } from '../../../src/config/limits.ts';
import { compilation } from '../../../src/gateway/graphql/compiled-operations.ts';
import { register } from '../../support/graphql-client.ts';
import { untilSubscribed } from '../../support/oauth-app.ts';
import { unhandledRejections } from '../../support/unhandled-rejections.ts';
import { signUp, userClient } from '../../support/user-client.ts';
import { serverKey } from '../../support/server-api.ts';
import { probePath, useProbeSystem } from './probe-system.ts';
import { probe } from './probe.ts';

const { site, logged, url, query, respond, mutate, job } = useProbeSystem();

const idOf = async (handle: string): Promise<string> => (await query(`{ user(handle: "${handle}") { id } }`)).user.id;

test('publishes the combined schema', { tags: 'journey' }, async () => {
  const text = await (await fetch(`${url()}/graphql/schema.graphql`)).text();
  expect(text).toContain('extItems(first: Int = 5, atLeast: Position): [ExtItem!] @perViewer @listSize(assumedSize: 5)');
  expect(text).not.toContain('extend type');
  expect((await query('{ post: __type(name: "Post") { fields { name } } }')).post.fields).toContainEqual({ name: 'extLength' });
});

describe('the context', () => {
  test('passes only the ids of core objects', async () => {
    probe.resolve = (parent) => parent;
    const [{ id }, userId] = [await site.ada.post('Hello'), await idOf('ada')];
    const { post } = await query(`{ post(id: "${id}") { extProbe author { extProbe } } }`);
    expect(post).toEqual({ extProbe: { id, userId }, author: { extProbe: { id: userId } } });
  });

  test('identifies each caller, also in compiled operations and identical subscriptions', { tags: 'journey' }, async () => {
    probe.resolve = (_, __, { viewerId, hasServerKey }) => [viewerId, hasServerKey];
    const [gateway] = site.system.urls;
    const clients = [site.ada, site.bob, userClient(gateway, '', serverKey), userClient(gateway, '')];
    const callers = [
      [await idOf('ada'), false],
      [await idOf('bob'), false],
      [null, true],
      [null, false],
    ];
    const subscriptions = clients.map((client) => client.listen('publicTimeline { node { extProbe } }'));
    await untilSubscribed(gateway, 'publicTimeline', clients.length);
    const { id } = await site.ada.post('Hello');
    await expect.poll(() => subscriptions.map(({ entries }) => entries[0])).toEqual(callers.map((extProbe) => ({ node: { extProbe } })));
    for (let round = 0; round <= compilation.after; round++) {
      const responses = await Promise.all(clients.map((client) => client.ask(`{ post(id: "${id}") { extProbe } }`)));
      expect(responses.map(({ post }) => post.extProbe)).toEqual(callers);
    }
  });

  test('loads a page in one batch for each set of arguments', async () => {
    const [cleo] = await signUp(url(), 'cleo');
    for (const text of ['One', 'Two', 'Three']) await cleo.post(text);
    const sizes: number[] = [];
    probe.resolve = (post, { factor }, { batch }) =>
      batch('factor', post.id, (ids) => {
        sizes.push(ids.length);
        return new Map(ids.map((id) => [id, factor]));
      });
    const { user } = await cleo.ask(
      '{ user(handle: "cleo") { posts { edges { node { a: extProbe(factor: 1) b: extProbe(factor: 2) } } } } }',
    );
    expect(user.posts.edges).toEqual(Array.from({ length: 3 }, () => ({ node: { a: 1, b: 2 } })));
    expect(sizes).toEqual([3, 3]);
  });

  test('shows the message of context.error, and does not log it', async () => {
    probe.resolve = (_, __, { error }) => Promise.reject(error('Members only.', 'FORBIDDEN'));
    expect((await respond('{ extInt }')).errors).toMatchObject([{ message: 'Members only.', extensions: { code: 'FORBIDDEN' } }]);
    expect(logged).toEqual([]);
  });
});

describe('visibility', () => {
  test('hides followers-only and deleted posts, and those of a blocker', async () => {
    const [dan] = await signUp(url(), 'dan');
    const posts = [await dan.post('Public'), await dan.post('Private', { visibility: 'FOLLOWERS' }), await dan.post('Deleted')];
    await dan.act('deletePost', `id: "${posts[2]!.id}"`);
    await dan.act('block', 'handle: "bob"');
    await site.system.caughtUp();
    probe.resolve = (_, __, { post }) => [...posts, { id: 'malformed' }].map(({ id }) => ({ post: post(id) }));
    const seenBy = async (token?: string) =>
      (await query('{ extItems { post { text } } }', token)).extItems.flatMap(({ post }: { post?: { text: string } }) => post?.text ?? []);
    expect(await Promise.all([dan.token, undefined, site.bob.token].map(seenBy))).toEqual([['Public', 'Private'], ['Public'], []]);
  });

  test('hides suspended and deleted users', async () => {
    const { userId } = await register(url(), 'eve');
    probe.resolve = (_, __, { user }) => user(userId);
    for (const [action, extUser] of [
      ['suspend-user', null],
      ['restore-user', { handle: 'eve' }],
      ['delete-user', null],
    ] as const) {
      await job(action, { handle: 'eve' });
      expect(await query('{ extUser { handle } }')).toEqual({ extUser });
    }
  });

  test('refuses a post that the extension cached for another viewer', async () => {
    const { id } = await site.ada.post('Private', { visibility: 'FOLLOWERS' });
    let cached: unknown;
    probe.resolve = (_, __, { post }) => (cached ??= post(id));
    expect(await site.ada.ask('{ extPost { text } }')).toEqual({ extPost: { text: 'Private' } });
    expect(await respond('{ extPost { text } }')).toMatchObject({
      data: { extPost: null },
      errors: [{ extensions: { code: 'INTERNAL' } }],
    });
  });
});

describe('records', () => {
  test('are unique and idempotent, and can be deleted', async () => {
    const { id } = await site.ada.post('Hello');
    const add = (commandId: string) =>
      mutate(`extAddNote(postId: "${id}", commandId: "${commandId}")`, site.bob.token, 'position userErrors { message }');
    const first = await add('first');
    expect(first).toMatchObject({ outcome: 'ok', position: expect.any(String) });
    expect(await add('first')).toEqual(first);
    expect(await add('second')).toMatchObject({ outcome: 'record-exists', position: null, userErrors: [{ message: expect.any(String) }] });
    // A post id has only one spelling, so it is safe as a key.
    expect((await mutate(`extAddNote(postId: "${id.toUpperCase()}")`, site.bob.token)).outcome).toBe('post-not-found');
    const { position } = await mutate(`extRemoveNote(postId: "${id}")`, site.bob.token, 'position');
    expect(await query(`{ post(id: "${id}", atLeast: "${position}") { extNote } }`)).toEqual({ post: { extNote: null } });
    expect(await mutate(`extAddNote(postId: "${id}")`)).toEqual({ outcome: 'UNAUTHENTICATED' });
  });

  test('a mutation can return a user error of its own', async () => {
    const userErrors = [{ code: 'own-post', message: 'That is your own post.' }];
    probe.resolve = () => ({ userErrors });
    expect(await mutate('extProbe', undefined, 'position userErrors { message }')).toMatchObject({ position: null, userErrors });
  });

  test('the client library gets the position and the user errors of any payload', async () => {
    async function send(call: string, commandId: string) {
      const headers = { authorization: `Bearer ${site.ada.token}`, 'content-type': 'application/json' };
      const body = JSON.stringify({ query: `mutation { ${call} { __typename } }`, extensions: { commandId } });
      return JSON.parse(await (await fetch(`${url()}/graphql`, { method: 'POST', headers, body })).text()).extensions;
    }
    const add = `extAddNote(postId: "${(await site.bob.post('Hello')).id}")`;
    const first = await send(add, 'a');
    expect(await send(add, 'a')).toEqual({ isIdempotent: true, position: String(first.position), userErrors: [] });
    expect((await send(add, 'b')).userErrors).toMatchObject([{ code: 'record-exists', message: expect.any(String) }]);
    const userErrors = [{ code: 'own-post', message: 'That is your own post.' }];
    probe.resolve = () => ({ userErrors });
    expect(await send('extProbe', 'c')).toMatchObject({ userErrors });
  });

  test('a misspelled property is an error', async () => {
    const input = { collection: 'notes', key: 'a', post_id: null };
    probe.resolve = (_, __, context) => (context as Context).createRecord(input);
    expect((await respond('mutation { extProbe { position } }', site.ada.token)).errors[0]?.message).toContain('did you mean postId?');
  });
});

describe('values', () => {
  const time = '2025-01-31T12:00:00.000Z';

  test('from SQL need no conversion', async () => {
    probe.resolve = (_, __, { sql }) => sql('select $1::timestamptz as at, sum(5000000000) as total', [new Date(time)]);
    expect(await query('{ extItems { at total } }')).toEqual({ extItems: [{ at: time, total: 5_000_000_000 }] });
  });

  test.for([
    ['extInt', 5n, 5],
    ['extFloat', '2.50', 2.5],
    ['extString', 2n ** 60n, '1152921504606846976'],
    ['extString', new Date(time), time],
    ['extDateTime', time, time],
    ['extJSON', [1n, 2n ** 60n, new Date(time)], [1, '1152921504606846976', time]],
  ] as const)('%s accepts %s', async ([field, value, expected]) => {
    probe.resolve = () => value;
    expect(await query(`{ ${field} }`)).toEqual({ [field]: expected });
  });

  test('lists count toward the query complexity, and `first` is bounded', async () => {
    probe.resolve = (_, { first }) => [{ total: first }];
    const codeOf = async (field: string) => (await respond(`{ ${field} }`)).errors[0]?.extensions?.code;
    expect(await codeOf('extItems(first: 1) { items { items { total } } }')).toBeUndefined();
    expect(await codeOf('extItems { items { items { total } } }')).toBe('QUERY_TOO_COMPLEX');
    for (const first of [-1, 101]) expect(await codeOf(`extItems(first: ${first}) { total }`)).toBe('BAD_USER_INPUT');
    expect(await query('{ extItems(first: null) { total } }')).toEqual({ extItems: [{ total: 5 }] });
  });
});

describe('a faulty resolver', () => {
  const cycle: unknown[] = [];
  cycle.push(cycle);

  test.for<[problem: string, field: string, Resolver]>([
    ['a number, which is not a valid Int', 'extInt', () => 1.5],
    ['a bigint, which is not a valid Long', 'extLong', () => 2n ** 60n],
    ['a string, which is not a valid DateTime', 'extDateTime', () => 'soon'],
    ['an array, which is not a valid JSON', 'extJSON', () => cycle],
    ['an object, which is not a valid [ExtItem!]', 'extItems { total }', () => ({})],
    ['ExtItem.total: it returned undefined', 'extItems { total }', () => [{}]],
    ['paginate the list', 'extItems { at }', () => Array.from({ length: limits.extensionListLengthMax + 1 }, () => ({}))],
    ['return the result of context.user(id)', 'extUser { handle }', () => ({ id: 'a', handle: 'forged' })],
    ['not a valid RecordPayload', 'extRecordPayload { position }', () => ({})],
    ['context.user takes an id or null, but got undefined', 'extUser { id }', (_, args, { user }) => user(args.misspelled)],
    ['an array instead of a Map', 'extInt', (_, __, { batch }) => batch('a', 1, () => [] as never)],
    ['the resolver of a Mutation field', 'extJSON', (_, __, context) => (context as Context).createRecord({ collection: 'a', key: 'a' })],
  ])('is reported: %s', async ([problem, field, resolve]) => {
    probe.resolve = resolve;
    const { data, errors } = await respond(`{ it: ${field} user(handle: "ada") { handle } }`);
    expect(data).toEqual({ it: null, user: { handle: 'ada' } });
    expect(errors).toMatchObject([{ message: expect.stringContaining(problem), extensions: { code: 'INTERNAL' } }]);
    expect(logged).toMatchObject([{ extension: probePath, errorId: errors[0]!.extensions!['errorId'] }]);
  });

  test.for<[string, Resolver]>([
    ['a synchronous error', () => JSON.parse('secret')],
    ['a string', () => Promise.reject('secret')],
    ['its own GraphQLError', () => Promise.reject(new GraphQLError('secret', { extensions: { code: 'TOO_FAR' } }))],
    ['an unknown column', (_, __, { sql }) => sql('select secret from notes')],
    ['an unknown table', (_, __, { sql }) => sql('select 1 from secret')],
  ])('has %s masked, and logged once for each request', async ([, resolve]) => {
    probe.resolve = resolve;
    const { errors } = await respond('{ a: extInt b: extInt }');
    expect(errors.map(({ message }) => message)).toEqual(
      Array(2).fill('The extension failed in Query.extInt: the server log has the details'),
    );
    expect(logged).toMatchObject([{ source: 'Query.extInt' }]);
    expect(JSON.stringify(logged)).toContain('secret');
  });

  test.for<[string, Resolver]>([
    ['directly', (_, __, { sql }) => void sql('select nonsense')],
    ['in a chain', (_, __, { sql }) => void sql('select nonsense').then(String).finally(String)],
  ])('does not crash the process if it ignores a rejected promise %s', async ([, resolve]) => {
    probe.resolve = resolve;
    const unhandled = await unhandledRejections(async () => {
      await query('{ extInt }');
      await expect.poll(() => logged).toMatchObject([{ source: 'Query.extInt', message: expect.stringContaining('did not await') }]);
    });
    expect(unhandled).toEqual([]);
  });

  test('times out if it never resolves, as does a rule, while other requests are served', async () => {
    probe.resolve = probe.beforePost = () => new Promise<never>(() => undefined);
    const hanging = [respond('{ extInt __typename }'), mutate('createPost(input: { text: "Hello" })', site.ada.token)];
    expect(await Promise.race([...hanging, site.ada.act('follow', 'handle: "bob"')])).toBeUndefined();
    expect(await Promise.all(hanging)).toMatchObject([
      { data: { extInt: null, __typename: 'Query' }, errors: [{ extensions: { code: 'TIMEOUT' } }] },
      { outcome: 'OVERLOADED' },
    ]);
    expect(logged).toMatchObject([{ error: { name: 'CallTimedOut' } }, { error: { name: 'CallTimedOut' } }]);
  });
});
