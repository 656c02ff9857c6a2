import { DatabaseUnavailable } from './database.ts';

// Which errors of PostgreSQL, the driver and the network say nothing against the work itself, and what an operator can do about a refused connection.

// Classes and codes of SQLSTATE after which the same work may succeed later: connection exceptions, insufficient resources (a full disk), operator
// intervention (shutdown, start-up, cancelled by a time limit), a transaction that idles or takes too long, read only (the old primary after a
// fail-over), serialisation failure, deadlock, lock not available.
const passing = /^(08...|53...|57...|25P03|25P04|25006|40001|40P01|55P03)$/;
const network = new Set([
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
const ofDriver =
  /^(Connection terminated|timeout exceeded when trying to connect|Client has encountered|Client was closed|Cannot use a pool after|Query read timeout)/;

interface ServerError extends Error {
  readonly code?: string;
  /** The function of PostgreSQL that failed. Poolers name none. */
  readonly routine?: string;
}

/** Errors that say nothing against the work itself become DatabaseUnavailable. Messages of the driver carry no values of ours. */
export function translate(cause: unknown): unknown {
  if (!(cause instanceof Error) || cause instanceof DatabaseUnavailable) return cause;
  const { code = '', routine, message }: ServerError = cause;
  // A protocol violation: poolers say so when they have no server for us, PostgreSQL itself when a statement of ours is wrong.
  if (code === '08P01' && routine !== undefined) return cause;
  if (!passing.test(code) && !network.has(code) && !ofDriver.test(message)) return cause;
  if (/conflict with recovery/.test(message))
    return new DatabaseUnavailable(`the replica ended a long query (${message}): set hot_standby_feedback = on in that replica`, { cause });
  const why = /^[0-9A-Z]{5}$/.test(code) && !network.has(code) ? `${code}: ${message}` : code || message;
  return new DatabaseUnavailable(`PostgreSQL is not available (${why})`, { cause });
}

/** Nothing was carried out, whatever the reason: so a password that was changed or a certificate that has run out counts as an outage. */
export function translateRefusal(cause: unknown): unknown {
  const translated = translate(cause);
  if (translated instanceof DatabaseUnavailable || !(cause instanceof Error)) return translated;
  return new DatabaseUnavailable(`PostgreSQL refuses the connection (${cause.message})`, { cause });
}

/** The server, or a pooler before it, has no more connections for us. */
export function isFull(cause: unknown): boolean {
  const { code, message } = (rootOf(cause) ?? {}) as { readonly code?: string; readonly message?: string };
  return code === '53300' || message?.startsWith('no more connections allowed') === true;
}

export function isSilence(cause: unknown): boolean {
  return cause instanceof DatabaseUnavailable && rootOf(cause)?.message === 'Query read timeout';
}

/** Does the server refuse what is to be stored, and not the work as such? Data exceptions, broken constraints, entries too large for an index. */
export function isAboutData(cause: unknown): boolean {
  return cause instanceof Error && /^(22|23|54)...$/.test((cause as ServerError).code ?? '');
}

/** There is no such table or schema: no node has run on this database yet, or it came back empty. */
export function isMissingTable(cause: unknown): boolean {
  return /^(42P01|3F000)$/.test((cause as Partial<ServerError> | undefined)?.code ?? '');
}

/** The error of the driver or the server that stands behind ours. */
export function rootOf(cause: unknown): Error | undefined {
  if (!(cause instanceof Error)) return undefined;
  return cause instanceof DatabaseUnavailable && cause.cause instanceof Error ? rootOf(cause.cause) : cause;
}

/** Would the same server perhaps take us with TLS, or without it? */
export function isAboutTls(cause: unknown): boolean {
  const { code, message = '' } = (rootOf(cause) ?? {}) as { readonly code?: string; readonly message?: string };
  return code === '28000' || /does not support SSL|establishing an SSL/.test(message) || /^(ERR_SSL|ERR_TLS|EPROTO)/.test(code ?? '');
}

/** Of the ways to connect to one server, with TLS and without, the failure that says more than that it was the wrong way. */
export function mostTelling(failures: readonly unknown[]): unknown {
  return failures.findLast((cause) => !/no encryption|does not support SSL/.test(rootOf(cause)?.message ?? '')) ?? failures.at(-1);
}

/** What to do about a server that refuses, by what it says. */
const cures: readonly (readonly [pattern: RegExp, cure: string])[] = [
  [/no encryption/, 'the server wants TLS: write sslmode=require into the address'],
  [/does not support SSL/, 'that server speaks no TLS: write sslmode=prefer or sslmode=disable into the address'],
  [
    /certificate|altnames|CERT_|SELF_SIGNED/i,
    'name the authority with sslrootcert=FILE in the address, or write sslmode=require to encrypt without checking who answers',
  ],
  [/client password must be a string|no password supplied/, 'the server wants a password, and the address has none'],
  [/unsupported startup parameter/, 'leave "options" out of the address, and unset PGOPTIONS'],
  [/^no more connections|^too many connections|connection slots/, 'allow more connections there, or end some'],
  [
    /read-only transaction/,
    'write the address of the server that takes writes, or those of all, with commas between: postgresql://USER@HOST1,HOST2/DATABASE',
  ],
];

/** For the operator, when a node starts: what is wrong with `DATABASE_URL` in the words of the server, and what to do. */
export function explainAddress(cause: unknown): unknown {
  const root = rootOf(cause);
  if (root === undefined) return cause;
  const { code = '', message }: ServerError = root;
  // Wrong credentials, no such database, no right to create.
  const isRefusal = /^(28...|3D000|42501)$/.test(code);
  if (!(cause instanceof DatabaseUnavailable) && !isRefusal) return new Error(`DATABASE_URL: ${message}`, { cause });
  const cure =
    cures.find(([pattern]) => pattern.test(message) || pattern.test(code))?.[1] ??
    (isRefusal
      ? 'correct the address, or let that role create schemas in that database (grant create on database NAME to ROLE)'
      : 'start that server, correct the address, or leave DATABASE_URL away to run the embedded one');
  return new DatabaseUnavailable(`DATABASE_URL: ${isRefusal ? message : (cause as Error).message}: ${cure}`, { cause });
}
