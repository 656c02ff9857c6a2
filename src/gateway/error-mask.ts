import { GraphQLError, type GraphQLFormattedError } from 'graphql';
import type { Clock } from '../platform/clock.ts';
import { LogUnavailable } from '../events/event-log.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import { DatabaseUnavailable } from '../projections/postgres/database.ts';
import { isMissingTable } from '../projections/postgres/failures.ts';
import type { Random } from '../platform/random.ts';
import { apiError, badUserInput, isErrorCode, retryAfterMs, type ErrorCode } from './errors.ts';
import { toLimitError } from './graphql/query-limits.ts';
import { createOutageLog } from './outage-log.ts';
import { serverMessage } from '../i18n/server-message.ts';

export type ErrorMask = (error: unknown) => GraphQLFormattedError;

/**
 * Converts any error into one that is safe to send to a client. Unexpected errors become INTERNAL, with an id that also appears in the log.
 * Their messages, SQL and stack traces are never sent.
 */
export function createErrorMask(ports: { logger: Logger; metrics: Metrics; random: Random; clock: Clock }): ErrorMask {
  const reportOutage = createOutageLog(ports);
  return (error) => {
    const masked = mask(error, { ...ports, reportOutage });
    ports.metrics.graphqlErrors.inc({ code: String(masked.extensions?.['code']) });
    return masked;
  };
}

/** Returns the code that a client receives for an execution error, without logging or counting the error. */
export function errorCodeOf(error: GraphQLError): ErrorCode {
  const code = error.extensions['code'];
  if (isErrorCode(code)) return code;
  if (isRequestError(error)) return 'BAD_USER_INPUT';
  return findUnavailableDependency(error.originalError) === undefined ? 'INTERNAL' : 'OVERLOADED';
}

interface MaskPorts {
  readonly logger: Logger;
  readonly random: Random;
  readonly reportOutage: ReturnType<typeof createOutageLog>;
}

function mask(error: unknown, ports: MaskPorts): GraphQLFormattedError {
  if (!(error instanceof GraphQLError)) return maskCause(error, ports).toJSON();
  // Errors from compiled documents can lack `extensions`, despite their type.
  if (isErrorCode(error.extensions?.['code'])) return error.toJSON();
  const shown = isRequestError(error)
    ? (toLimitError(error.message) ?? badUserInput(redactValues(error.message)))
    : maskCause(error.originalError ?? error, ports, error.path);
  const { locations, path } = error;
  return { ...shown.toJSON(), ...(locations ? { locations } : {}), ...(path ? { path } : {}) };
}

function maskCause(cause: unknown, { logger, random, reportOutage }: MaskPorts, path?: GraphQLError['path']): GraphQLError {
  const dependency = findUnavailableDependency(cause);
  if (dependency !== undefined) {
    reportOutage(dependency, cause as Error);
    const message = serverMessage(dependency === 'read models' ? 'error.databaseUnavailable' : 'error.logUnavailable');
    return apiError('OVERLOADED', message, { retryAfterMs });
  }
  const errorId = newErrorId(random);
  logger.error({ error: toLogFields(cause), errorId, path }, 'operation failed with an unexpected error');
  return apiError('INTERNAL', undefined, { errorId });
}

function findUnavailableDependency(cause: unknown): 'read models' | 'event log' | undefined {
  // A missing table is temporary, because nodes recreate it.
  if (cause instanceof DatabaseUnavailable || isMissingTable(cause)) return 'read models';
  return cause instanceof LogUnavailable ? 'event log' : undefined;
}

export const newErrorId = (random: Random): string => Buffer.from(random.bytes(9)).toString('base64url');

/** Picks the fields that are safe to log. Database errors can contain row data. */
export function toLogFields(cause: unknown): object {
  if (!(cause instanceof Error)) return { name: typeof cause };
  return { name: cause.name, code: (cause as { code?: unknown }).code, stack: cause.stack };
}

/** Whether graphql-js rejected the document, a variable or an argument. Any other field error comes from a resolver. */
function isRequestError({ path, originalError }: GraphQLError): boolean {
  return path === undefined || (originalError instanceof GraphQLError && originalError.nodes !== undefined);
}

/** graphql-js quotes an invalid value, or the whole object that contains it. That may be a password, which would end up in client logs. */
function redactValues(message: string): string {
  const withoutObject = message.replace(/(?:, found| Found): .*$/s, '').replace(/(?<![.?])$/, '.');
  if (!message.startsWith('Variable "$')) return / [Ff]ound: /.test(message) ? withoutObject : message;
  return withoutObject
    .replace(/(cannot represent [^:]*):.*$/s, '$1.')
    .replace(/: Value ".*" does not exist/s, ': The value does not exist');
}
