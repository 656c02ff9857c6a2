import { GraphQLError, buildSchema, executeSync, parse, validate } from 'graphql';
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

describe('the error mask', () => {
  test('passes through a known code and its details', () => {
    const error = apiError('RATE_LIMITED', 'Too many attempts.', { retryAfterMs: 5 });
    expect(mask(error)).toEqual({ message: 'Too many attempts.', extensions: { code: 'RATE_LIMITED', retryAfterMs: 5 } });
  });

  test('replaces an unexpected error with an id that is also logged', () => {
    const masked = mask(located(new Error('column "password" does not exist in select secret from users')));
    expect(masked).toEqual({
      message: 'Something went wrong on our side.',
      path: ['post'],
      extensions: { code: 'INTERNAL', errorId: expect.any(String), messageId: 'error.internal', messageParameters: [] },
    });
    expect(logged.at(-1)?.fields.errorId).toBe(masked.extensions?.errorId);
    expect(JSON.stringify(masked)).not.toMatch(/select|stack|column/);
  });

  test('does not log the row data in a database error', () => {
    mask(located(Object.assign(new Error('duplicate key'), { code: '23505', detail: 'Key (handle)=(ada) already exists.' })));
    expect(logged.at(-1)?.fields.error).toEqual({ name: 'Error', code: '23505', stack: expect.stringContaining('duplicate key') });
  });

  test('treats a missing table as a temporary outage', () => {
    const gone = Object.assign(new Error('relation "starling.sessions" does not exist'), { code: '42P01' });
    expect(mask(located(gone))).toMatchObject({ extensions: { code: 'OVERLOADED' } });
  });

  test('masks unknown codes and thrown values that are not errors', () => {
    const foreign = new GraphQLError('secret', { extensions: { code: 'SECRET' }, path: ['a'] });
    expect(mask(foreign).extensions?.code).toBe('INTERNAL');
    expect(mask('a string').extensions?.code).toBe('INTERNAL');
    expect(mask(undefined).message).toBe('Something went wrong on our side.');
  });

  test('reports an invalid document as BAD_USER_INPUT', () => {
    expect(mask(new GraphQLError('Cannot query field "x".'))).toEqual({
      message: 'Cannot query field "x".',
      extensions: { code: 'BAD_USER_INPUT' },
    });
  });

  test('reports a resolver result of the wrong type as INTERNAL', () => {
    const { errors } = executeSync({
      schema: buildSchema('type Query { count: Int }'),
      document: parse('{ count }'),
      rootValue: { count: 1.5 },
    });
    expect(mask(errors?.[0]).extensions?.code).toBe('INTERNAL');
  });

  test("reports graphql-js's own limits as QUERY_TOO_COMPLEX", () => {
    const errorsOf = (source: string) => {
      const prepared = prepareDocument(createSchema(networkApi), source);
      return 'errors' in prepared ? prepared.errors.map((error) => mask(error)) : [];
    };
    expect(errorsOf(`{ ${'viewer { id } '.repeat(240)} }`)).toEqual([]);
    const { message, extensions } = mask(validate(createSchema(networkApi), parse(`{ ${'viewer { id } '.repeat(700)} }`))[0]);
    expect([message, extensions?.code]).toEqual([expect.stringMatching(/exceeds the cost limit of 500000/), 'QUERY_TOO_COMPLEX']);
    const endless = '{ __schema { types { fields { type { fields { type { fields { type { fields { name } } } } } } } } } }';
    expect(errorsOf(endless)[0]?.extensions?.code).toBe('QUERY_TOO_COMPLEX');
  });

  test('adds a retry delay when the database is unavailable', () => {
    const masked = mask(located(new DatabaseUnavailable('connect ENOENT /secret/path')));
    expect(masked).toEqual({
      message: 'The database is temporarily unavailable. Try again.',
      path: ['post'],
      extensions: { code: 'OVERLOADED', retryAfterMs: 1_000, messageId: 'error.databaseUnavailable', messageParameters: [] },
    });
  });
});
