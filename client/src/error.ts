/** Identifies a message, so that you can translate it. */
interface Translatable {
  readonly messageId?: string | null | undefined;
  readonly messageParameters?: readonly { readonly name: string; readonly value: string }[] | undefined;
}

/** An expected rejection of a mutation, such as a post that is too long. */
export interface UserError extends Translatable {
  readonly code: string;
  readonly message: string;
  /** The argument that caused the error, such as `["input", "text"]`. */
  readonly field?: readonly string[] | null;
  /** The rejected mutation's location in the data: its alias or name. */
  readonly path: readonly string[];
}

/** An entry in the `errors` of a response. */
export interface GraphqlError {
  readonly message: string;
  readonly path?: readonly (string | number)[];
  readonly extensions?: Translatable & {
    readonly code?: string;
    readonly retryAfterMs?: number | undefined;
    readonly [name: string]: unknown;
  };
}

type Details = Partial<Pick<StarlingError, 'userErrors' | 'errors' | 'data' | 'retryAfterMs' | 'cause'>>;

/** A failed request or subscription. */
export class StarlingError extends Error {
  override readonly name = 'StarlingError';
  /** The code of the first error, such as `RATE_LIMITED`, `NETWORK_ERROR` or the user error `post-too-long`. */
  readonly code: string;
  readonly userErrors: readonly UserError[] = [];
  readonly errors: readonly GraphqlError[] = [];
  /** The data that the response contained despite the error. */
  declare readonly data?: unknown;
  /** How long the server asked you to wait. */
  declare readonly retryAfterMs?: number | undefined;
  /** Whether a mutation of the request may have taken effect. If so, calling `request` again could repeat the effect. */
  mayHaveSucceeded = false;

  constructor(code: string, message: string, details: Details = {}) {
    super(message);
    this.code = code;
    Object.assign(this, details);
  }
}

export function fromGraphqlErrors(errors: readonly GraphqlError[], details?: Details): StarlingError {
  const { message, extensions } = errors[0]!;
  return new StarlingError(extensions?.code ?? 'INTERNAL', message, { errors, retryAfterMs: extensions?.retryAfterMs, ...details });
}

export function hasCode(error: unknown, ...codes: string[]): boolean {
  return error instanceof StarlingError && codes.includes(error.code);
}

export function isTemporary(error: unknown): boolean {
  return hasCode(
    error,
    'NETWORK_ERROR',
    'TIMEOUT',
    'OVERLOADED',
    'RATE_LIMITED',
    'NOT_CAUGHT_UP',
    'CONSUMER_TOO_SLOW',
    'TOKEN_UNAVAILABLE',
    'media-unavailable',
  );
}

/** Whether the operation has a result, in which only some fields have failed. Each mutation must have its own result to count as done. */
export function isPartial({ data, errors }: StarlingError, isMutation = false): boolean {
  const roots = (data ?? {}) as Readonly<Record<string, unknown>>;
  if (isMutation) return errors.every(({ path }) => path && (roots[path[0]!] ?? null) !== null);
  return Object.entries(roots).some(([name, value]) => value !== null && name !== '__typename');
}

export const unsupportedServer = (): StarlingError =>
  new StarlingError('UNEXPECTED_RESPONSE', 'This client requires Starling 0.3 or later.');
