import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { CommandReply } from '../../../src/actors/messages.ts';
import { LogUnavailable } from '../../../src/events/event-log.ts';
import { DatabaseUnavailable } from '../../../src/projections/postgres/database.ts';
import { eventually } from '../../support/wait-for.ts';
import { startSystem, type System } from './system.ts';

let system: System;
let token: string;
/** Replaces the actor's reply. The command is still executed. */
let forcedReply: CommandReply | undefined;
let behind = false;
let noSessions = false;
let isLogUnavailable = false;

beforeAll(async () => {
  system = await startSystem({
    ownPostgres: true,
    commands: (real) => ({
      ...real,
      send: async (...args) => {
        const sent = await real.send(...args);
        return forcedReply ? { ...sent, reply: forcedReply } : sent;
      },
    }),
    caughtUp: (real) => ({ ...real, waitFor: async (...args) => !behind && real.waitFor(...args) }),
    sessions: (real) => ({
      ...real,
      open: async (userId) => {
        if (noSessions) throw new DatabaseUnavailable('the connection broke');
        return real.open(userId);
      },
    }),
    logTail: (real) => async () => {
      if (isLogUnavailable) throw new LogUnavailable('the servers of the log have no leader');
      return real();
    },
  });
  ({ token } = await system.register('ada'));
});
afterAll(() => system?.stop());
beforeEach(() => {
  forcedReply = undefined;
  behind = false;
  noSessions = false;
  isLogUnavailable = false;
});

const document =
  'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { text } commandId position userErrors { code } } }';
const create = (input: object) => system.request(document, { input }, token);

describe('a command that times out or cannot be executed', () => {
  test('returns its commandId, and a retry returns the original result', async () => {
    forcedReply = { outcome: 'unknown' };
    const lost = await create({ text: 'perhaps' });
    expect(lost.data).toBeNull();
    expect(lost.errors).toMatchObject([
      {
        message: 'The request timed out, but may still have succeeded. API clients can safely retry with the same commandId.',
        path: ['createPost'],
        extensions: { code: 'TIMEOUT', commandId: expect.any(String) },
      },
    ]);
    forcedReply = undefined;
    const commandId = lost.errors[0]!.extensions!.commandId;
    const { data } = await create({ text: 'perhaps', commandId });
    expect(data.createPost).toMatchObject({ post: { text: 'perhaps' }, commandId, userErrors: [] });
    const { viewer } = await system.gql(
      'query ($atLeast: Position) { viewer(atLeast: $atLeast) { postCount } }',
      { atLeast: data.createPost.position },
      token,
    );
    expect(viewer.postCount).toBe(1);
  });

  test('returns retryAfterMs', async () => {
    forcedReply = { outcome: 'overloaded', retryAfterMs: 250 };
    expect((await create({ text: 'x', commandId: 'mine' })).errors[0]!.extensions).toEqual({
      messageId: 'error.accountOverloaded',
      messageParameters: [],
      code: 'OVERLOADED',
      retryAfterMs: 250,
      commandId: 'mine',
    });
    for (const reason of ['log-unavailable', 'stopping', 'deadline-passed'] as const) {
      forcedReply = { outcome: 'unavailable', reason };
      expect((await create({ text: 'x', commandId: 'mine' })).errors).toMatchObject([
        {
          message: 'Your change was not saved, because the server is temporarily unavailable. Try again.',
          extensions: { code: 'OVERLOADED', retryAfterMs: 1_000, commandId: 'mine' },
        },
      ]);
    }
  });
});

describe('a lagging read model', () => {
  test('does not fail a successful mutation', async () => {
    behind = true;
    const response = await create({ text: 'done all the same' });
    expect(response.data).toEqual({
      createPost: { post: null, commandId: expect.any(String), position: expect.any(String), userErrors: [] },
    });
    expect(response.errors).toMatchObject([{ path: ['createPost', 'post'], extensions: { code: 'NOT_CAUGHT_UP' } }]);
    expect(response.status).toBe(200);
  });

  test('does not fail a sign-up whose command was retried internally', async () => {
    behind = true;
    forcedReply = { outcome: 'accepted', position: (await system.services.logTail())!, repeated: true };
    const { data, errors } = await system.request(
      'mutation { register(input: { handle: "unheard", password: "correct horse" }) { token user { handle } position userErrors { code } } }',
    );
    expect(data).toEqual({
      register: { token: expect.stringMatching(/^st_/), user: null, position: expect.any(String), userErrors: [] },
    });
    expect(errors).toMatchObject([{ path: ['register', 'user'], extensions: { code: 'NOT_CAUGHT_UP' } }]);
  });

  test('returns NOT_CAUGHT_UP instead of reporting an unknown user', async () => {
    behind = true;
    const response = await system.request('mutation { follow(input: { handle: "somebody" }) { position userErrors { code } } }', {}, token);
    expect(response.errors).toMatchObject([{ path: ['follow'], extensions: { code: 'NOT_CAUGHT_UP' } }]);
  });

  test('does not block logins', async () => {
    behind = true;
    const { login } = await system.gql(
      'mutation { login(input: { handle: "ada", password: "correct horse" }) { token userErrors { code } } }',
    );
    expect(login).toEqual({ token: expect.stringMatching(/^st_/), userErrors: [] });
  });
});

// These mutations need the log's tail to tell whether the read model is up to date.
test.each([
  'deletePost(input: { id: "01928374-1234-7abc-8def-0123456789ab" }) { position }',
  'follow(input: { handle: "somebody" }) { position }',
  'login(input: { handle: "ada", password: "correct horse" }) { token }',
])('returns a retryable error while the log is unavailable: %s', async (mutation) => {
  isLogUnavailable = true;
  const { data, errors } = await system.request(`mutation { it: ${mutation} }`, {}, token);
  expect({ data, errors }).toMatchObject({
    data: null,
    errors: [
      {
        message: 'The event log is temporarily unavailable. Try again.',
        path: ['it'],
        extensions: { code: 'OVERLOADED', retryAfterMs: 1_000 },
      },
    ],
  });
});

describe('a session that cannot be stored', () => {
  const registering =
    'mutation ($input: RegisterInput!) { register(input: $input) { token expiresAt user { handle } position userErrors { code } } }';
  const failed = (path: string[]) => ({
    message: 'The database is temporarily unavailable. Try again.',
    path,
    extensions: { code: 'OVERLOADED', retryAfterMs: 1_000 },
  });

  test('does not undo the sign-up, and a retry returns a session', async () => {
    noSessions = true;
    const input = { handle: 'unlucky', password: 'correct horse', commandId: 'register once' };
    const first = await system.request(registering, { input });
    expect(first.data).toEqual({
      register: { token: null, expiresAt: null, user: { handle: 'unlucky' }, position: expect.any(String), userErrors: [] },
    });
    expect(first.errors).toMatchObject([failed(['register', 'token']), failed(['register', 'expiresAt'])]);

    noSessions = false;
    const { register: again } = await system.gql(registering, { input });
    expect(again).toMatchObject({ position: first.data.register.position, user: { handle: 'unlucky' }, userErrors: [] });
    const { viewer } = await system.gql('{ viewer { handle } }', {}, again.token);
    expect(viewer).toEqual({ handle: 'unlucky' });
  });

  test('fails only the token field of a login', async () => {
    noSessions = true;
    const loggingIn =
      'mutation { login(input: { handle: "ada", password: "correct horse" }) { token user { handle } userErrors { code } } }';
    const response = await system.request(loggingIn);
    expect(response.data).toEqual({ login: { token: null, user: { handle: 'ada' }, userErrors: [] } });
    expect(response.errors).toMatchObject([failed(['login', 'token'])]);
  });
});

test('returns OVERLOADED after a PostgreSQL crash, and loses no acknowledged write', async () => {
  const texts: string[] = [];
  const read = () => system.request('query { homeTimeline(first: 100) { edges { node { text } } } }', {}, token);
  await read();
  process.kill(system.postgres.server.pid()!, 'SIGKILL');
  const seen = new Set<string>();
  let number = 0;
  await eventually(
    async () => {
      const response = await read();
      for (const error of response.errors) seen.add(`${error.extensions?.code}: ${error.message}`);
      const posted = await system.request(
        'mutation ($text: String!) { createPost(input: { text: $text }) { position } }',
        { text: `in trouble ${++number}` },
        token,
      );
      if (posted.data?.createPost) texts.push(`in trouble ${number}`);
      return seen.size > 0 && response.errors.length === 0;
    },
    'queries succeed again after an error',
    30_000,
  );
  for (const error of seen) expect(error).toBe('OVERLOADED: The database is temporarily unavailable. Try again.');
  expect(texts.length).toBeGreaterThan(0);
  await eventually(
    async () => {
      const { data } = await read();
      const shown: string[] = data?.homeTimeline.edges.map((edge: { node: { text: string } }) => edge.node.text) ?? [];
      return texts.every((text) => shown.filter((other) => other === text).length === 1);
    },
    'every acknowledged post once',
    20_000,
  );
});
