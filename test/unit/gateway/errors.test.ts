import { GraphQLError, buildSchema, executeSync, parse } from 'graphql';
import { describe, expect, test } from 'vitest';
import { createErrorMask } from '../../../src/gateway/error-mask.ts';
import { apiError } from '../../../src/gateway/errors.ts';
import { prepareDocument } from '../../../src/gateway/graphql/documents.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import type { Logger } from '../../../src/platform/logger.ts';
import { createMetrics } from '../../../src/platform/metrics.ts';
import { DatabaseUnavailable } from '../../../src/projections/postgres/database.ts';
import { createManualClock } from '../../support/manual-clock.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { networkApi } from '../../support/network-api.ts';

const logged: { fields: Record<string, unknown>; message: string }[] = [];
const logger = {
  error: (fields: object, message: string) => logged.push({ fields: { ...fields }, message }),
  warn: () => undefined,
} as unknown as Logger;
const mask = createErrorMask({ logger, metrics: createMetrics(), random: seededRandom(1), clock: createManualClock() });
const located = (cause: Error) => new GraphQLError(cause.message, { path: ['post'], originalError: cause });

describe('an error that reaches a client', () => {
  test('keeps a code of the catalogue with its details', () => {
    const error = apiError('RATE_LIMITED', 'Too many attempts.', { retryAfterMs: 5 });
    expect(mask(error)).toEqual({ message: 'Too many attempts.', extensions: { code: 'RATE_LIMITED', retryAfterMs: 5 } });
  });

  test('that was not foreseen shows an id and nothing else, and the log has the same id', () => {
    const shown = mask(located(new Error('column "password" does not exist in select secret from users')));
    expect(shown).toEqual({
      message: 'Something went wrong on our side.',
      path: ['post'],
      extensions: { code: 'INTERNAL', errorId: expect.any(String), messageId: 'error.internal', messageParameters: [] },
    });
    expect(logged.at(-1)?.fields.errorId).toBe(shown.extensions?.errorId);
    expect(JSON.stringify(shown)).not.toMatch(/select|stack|column/);
  });

  test('is logged without the rows that an error of a database carries', () => {
    mask(located(Object.assign(new Error('duplicate key'), { code: '23505', detail: 'Key (handle)=(ada) already exists.' })));
    expect(logged.at(-1)?.fields.error).toEqual({ name: 'Error', code: '23505', stack: expect.stringContaining('duplicate key') });
  });

  test('calls read models away whose tables are missing, since they are made again', () => {
    const gone = Object.assign(new Error('relation "starling.sessions" does not exist'), { code: '42P01' });
    expect(mask(located(gone))).toMatchObject({ extensions: { code: 'OVERLOADED' } });
  });

  test('of a code that is not ours is masked too', () => {
    const foreign = new GraphQLError('secret', { extensions: { code: 'SECRET' }, path: ['a'] });
    expect(mask(foreign).extensions?.code).toBe('INTERNAL');
    expect(mask('a string').extensions?.code).toBe('INTERNAL');
    expect(mask(undefined).message).toBe('Something went wrong on our side.');
  });

  test("of a document or a variable is the client's", () => {
    expect(mask(new GraphQLError('Cannot query field "x".'))).toEqual({
      message: 'Cannot query field "x".',
      extensions: { code: 'BAD_USER_INPUT' },
    });
  });

  test('of a resolver that gives what its field cannot be is ours', () => {
    const { errors } = executeSync({
      schema: buildSchema('type Query { count: Int }'),
      document: parse('{ count }'),
      rootValue: { count: 1.5 },
    });
    expect(mask(errors?.[0]).extensions?.code).toBe('INTERNAL');
  });

  test('of a limit of GraphQL itself names that limit', () => {
    const refused = (source: string) => {
      const prepared = prepareDocument(createSchema(networkApi), source);
      return 'errors' in prepared ? prepared.errors.map((error) => mask(error)) : [];
    };
    expect(refused(`{ viewer { ${'id '.repeat(700)} } }`)).toEqual([]);
    const [{ message, extensions } = { message: '' }] = refused(`{ viewer { ${'id '.repeat(750)} } }`);
    expect([message, extensions?.code]).toEqual([expect.stringMatching(/exceeds the cost limit of 500000/), 'QUERY_TOO_COMPLEX']);
    const endless = '{ __schema { types { fields { type { fields { type { fields { type { fields { name } } } } } } } } } }';
    expect(refused(endless)[0]?.extensions?.code).toBe('QUERY_TOO_COMPLEX');
  });

  test('of a database that is away says when to come back', () => {
    const shown = mask(located(new DatabaseUnavailable('connect ENOENT /secret/path')));
    expect(shown).toEqual({
      message: 'The database is temporarily unavailable. Try again.',
      path: ['post'],
      extensions: { code: 'OVERLOADED', retryAfterMs: 1_000, messageId: 'error.databaseUnavailable', messageParameters: [] },
    });
  });
});
