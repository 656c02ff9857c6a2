import { DatabaseUnavailable } from './database.ts';

// Classifies errors from PostgreSQL, the driver and the network, and explains connection failures to the operator.

// SQLSTATE classes and codes that are worth retrying: connection exceptions, insufficient resources (such as a full disk), operator
// intervention (shutdown, startup or a statement timeout), idle and transaction timeouts, read-only transaction (the former primary after a
// failover), serialization failure, deadlock, and lock not available.
const transientStates = /^(08...|53...|57...|25P03|25P04|25006|40001|40P01|55P03)$/;
const networkCodes = new Set([
  'ECONNREFUSED',
  'ECONNRESET',
  'ENOENT',
  'EPIPE',
  'ETIMEDOUT',
  'EHOSTUNREACH',
  'ENETUNREACH',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EACCES',
]);
const transientDriverErrors =
  /^(Connection terminated|timeout exceeded when trying to connect|Client has encountered|Client was closed|Cannot use a pool after|Query read timeout)/;

interface ServerError extends Error {
  readonly code?: string;
  /** The PostgreSQL function that raised the error. Errors from connection poolers have none. */
  readonly routine?: string;
}

/** Wraps transient errors in `DatabaseUnavailable`, and returns others unchanged. The driver's messages contain no query values. */
export function toDatabaseError(cause: unknown): unknown {
  if (!(cause instanceof Error) || cause instanceof DatabaseUnavailable) return cause;
  const { code = '', routine, message }: ServerError = cause;
  // A pooler reports a protocol violation when it has no server available. From PostgreSQL itself, it means that our statement is invalid.
  if (code === '08P01' && routine !== undefined) return cause;
  if (!transientStates.test(code) && !networkCodes.has(code) && !transientDriverErrors.test(message)) return cause;
  if (/conflict with recovery/.test(message))
    return new DatabaseUnavailable(`the replica canceled a long query (${message}): set hot_standby_feedback = on in that replica`, {
      cause,
    });
  const reason = /^[0-9A-Z]{5}$/.test(code) && !networkCodes.has(code) ? `${code}: ${message}` : code || message;
  return new DatabaseUnavailable(`PostgreSQL is not available (${reason})`, { cause });
}

/** Treats every failure to connect as an outage, even a changed password or an expired certificate, because no statement was executed. */
export function toConnectError(cause: unknown): unknown {
  const translated = toDatabaseError(cause);
  if (translated instanceof DatabaseUnavailable || !(cause instanceof Error)) return translated;
  return new DatabaseUnavailable(`PostgreSQL rejected the connection (${cause.message})`, { cause });
}

/** Returns whether the server or its pooler has reached its connection limit. */
export function isTooManyConnections(cause: unknown): boolean {
  const { code, message } = (rootCauseOf(cause) ?? {}) as { readonly code?: string; readonly message?: string };
  return code === '53300' || message?.startsWith('no more connections allowed') === true;
}

/** Returns whether the server is running but accepts no writes, because its disk is full or it is read-only. */
export function isUnwritable(cause: unknown): boolean {
  const root: ServerError | undefined = rootCauseOf(cause);
  return /^(53100|25006)$/.test(root?.code ?? '');
}

export function isReadTimeout(cause: unknown): boolean {
  return cause instanceof DatabaseUnavailable && rootCauseOf(cause)?.message === 'Query read timeout';
}

/** Returns whether the server rejected the data: a data exception, a constraint violation, or a value that is too large for an index. */
export function isDataError(cause: unknown): boolean {
  return cause instanceof Error && /^(22|23|54)...$/.test((cause as ServerError).code ?? '');
}

/** Returns whether a table or schema is missing, because no node has initialized the database yet or it has been emptied. */
export function isMissingTable(cause: unknown): boolean {
  return /^(42P01|3F000)$/.test((cause as Partial<ServerError> | undefined)?.code ?? '');
}

/** Returns the server's SQLSTATE code, even if the error has been wrapped. */
export function sqlStateOf(cause: unknown): string | undefined {
  const root: ServerError | undefined = rootCauseOf(cause);
  return root?.code;
}

/** Unwraps `DatabaseUnavailable` to get the driver's or server's original error. */
export function rootCauseOf(cause: unknown): Error | undefined {
  if (!(cause instanceof Error)) return undefined;
  return cause instanceof DatabaseUnavailable && cause.cause instanceof Error ? rootCauseOf(cause.cause) : cause;
}

/** Returns whether the server might accept the connection with TLS switched on or off. */
export function isTlsMismatch(cause: unknown): boolean {
  const { code, message = '' } = (rootCauseOf(cause) ?? {}) as { readonly code?: string; readonly message?: string };
  return code === '28000' || /does not support SSL|establishing an SSL/.test(message) || /^(ERR_SSL|ERR_TLS|EPROTO)/.test(code ?? '');
}

/** Picks the most useful error from the attempts with and without TLS, skipping those that only report a TLS mismatch. */
export function mostInformative(failures: readonly unknown[]): unknown {
  return failures.findLast((cause) => !/no encryption|does not support SSL/.test(rootCauseOf(cause)?.message ?? '')) ?? failures.at(-1);
}

/** Suggested fixes for connection errors, matched by message or code. */
const remedies: readonly (readonly [pattern: RegExp, remedy: string])[] = [
  [/no encryption/, 'the server requires TLS: add sslmode=require to the URL'],
  [/does not support SSL/, 'the server does not support TLS: enable it there or, to connect unencrypted, use sslmode=disable in the URL'],
  [
    /certificate|altnames|CERT_|SELF_SIGNED/i,
    'set the certificate authority with sslrootcert=FILE in the URL, or use sslmode=require to encrypt without verifying the server',
  ],
  [/client password must be a string|no password supplied/, 'the server requires a password, but the URL has none'],
  [/unsupported startup parameter/, 'remove "options" from the URL, and unset PGOPTIONS'],
  [/^no more connections|^too many connections|connection slots/, "raise the server's connection limit, or close some connections"],
  [/read-only transaction/, 'use the URL of the primary, or list all servers separated by commas: postgresql://USER@HOST1,HOST2/DATABASE'],
];

/** Explains a startup failure with `DATABASE_URL` to the operator, combining the server's message with a suggested fix. */
export function explainDatabaseUrlError(cause: unknown): unknown {
  const root = rootCauseOf(cause);
  if (root === undefined) return cause;
  const { code = '', message }: ServerError = root;
  // Invalid credentials, unknown database, or insufficient privilege.
  const isAccessError = /^(28...|3D000|42501)$/.test(code);
  if (!(cause instanceof DatabaseUnavailable) && !isAccessError) return new Error(`DATABASE_URL: ${message}`, { cause });
  const remedy =
    remedies.find(([pattern]) => pattern.test(message) || pattern.test(code))?.[1] ??
    (isAccessError
      ? 'correct the URL, or let that role create schemas in that database (grant create on database NAME to ROLE)'
      : 'start that server, correct the URL, or unset DATABASE_URL to use the embedded PostgreSQL');
  return new DatabaseUnavailable(`DATABASE_URL: ${isAccessError ? message : (cause as Error).message}: ${remedy}`, { cause });
}
