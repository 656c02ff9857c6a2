import { GraphQLError } from 'graphql';
import type { GraphQLFormattedError } from 'graphql';
import type { Clock } from '../platform/clock.ts';
import { LogUnavailable } from '../events/event-log.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import { DatabaseUnavailable } from '../projections/postgres/database.ts';
import { isMissingTable } from '../projections/postgres/failures.ts';
import type { Random } from '../platform/random.ts';
import { apiError, badUserInput, isErrorCode, retryAfterMs } from './errors.ts';
import { limitReached } from './graphql/query-limits.ts';
import { createOutageLog } from './outage-log.ts';

export type ErrorMask = (error: unknown) => GraphQLFormattedError;

/**
 * Turns any thrown error into what a client may see. An unforeseen one becomes INTERNAL with an id that the log has too: no message, no SQL and no
 * stack leaves the process.
 */
export function createErrorMask(ports: { logger: Logger; metrics: Metrics; random: Random; clock: Clock }): ErrorMask {
  const reportOutage = createOutageLog(ports);
  return (error) => {
    const masked = mask(error, { ...ports, reportOutage });
    ports.metrics.graphqlErrors.inc({ code: String(masked.extensions?.['code']) });
    return masked;
  };
}

interface MaskPorts {
  readonly logger: Logger;
  readonly random: Random;
  readonly reportOutage: ReturnType<typeof createOutageLog>;
}

function mask(error: unknown, ports: MaskPorts): GraphQLFormattedError {
  if (!(error instanceof GraphQLError)) return maskCause(error, ports).toJSON();
  // Errors of compiled documents have no extensions, against their type.
  if (isErrorCode(error.extensions?.['code'])) return error.toJSON();
  const shown = isRequestError(error)
    ? (limitReached(error.message) ?? badUserInput(withoutValues(error.message)))
    : maskCause(error.originalError ?? error, ports, error.path);
  const { locations, path } = error;
  return { ...shown.toJSON(), ...(locations ? { locations } : {}), ...(path ? { path } : {}) };
}

function maskCause(cause: unknown, { logger, random, reportOutage }: MaskPorts, path?: GraphQLError['path']): GraphQLError {
  // Nodes make missing tables again.
  const areReadModelsAway = cause instanceof DatabaseUnavailable || isMissingTable(cause);
  const away = areReadModelsAway ? 'read models' : cause instanceof LogUnavailable ? 'event log' : undefined;
  if (away !== undefined) {
    reportOutage(away, cause as Error);
    return apiError('OVERLOADED', `The ${away} cannot be reached at the moment. Try again.`, { retryAfterMs });
  }
  const errorId = Buffer.from(random.bytes(9)).toString('base64url');
  logger.error({ error: describe(cause), errorId, path }, 'an operation failed for no foreseen reason');
  return apiError('INTERNAL', undefined, { errorId });
}

/** Not the error itself: those of a database carry rows with them. */
function describe(cause: unknown): object {
  if (!(cause instanceof Error)) return { name: typeof cause };
  return { name: cause.name, code: (cause as { code?: unknown }).code, stack: cause.stack };
}

/** GraphQL itself refused the document, the variables or an argument, and names its place there. All other errors of fields are ours. */
function isRequestError({ path, originalError }: GraphQLError): boolean {
  return path === undefined || (originalError instanceof GraphQLError && originalError.nodes !== undefined);
}

/** GraphQL repeats the value of a variable that it refuses. That may be a password, which would then stand in the logs of clients. */
function withoutValues(message: string): string {
  const [, variable] = /^Variable "(\$\w+)" got invalid value /.exec(message) ?? [];
  if (variable === undefined) return message;
  const [, path, reason] = /(?: at "([\w.[\]]+)")?; ((?:Expected |Field |\w+ cannot represent ).*)$/s.exec(message) ?? [];
  const why = reason === undefined ? '' : `; ${reason.replace(/(cannot represent [^:]*):.*$/s, '$1.')}`;
  return `Variable "${variable}" got an invalid value${path === undefined ? '' : ` at "${path}"`}${why}`;
}
