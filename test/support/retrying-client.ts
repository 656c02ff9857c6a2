import { gqlResponse, type GraphqlResponse } from './graphql-client.ts';
import { eventually } from './wait-for.ts';

/** A command that the server acknowledged. */
export interface Acknowledged {
  readonly commandId: string;
  readonly field: CommandField;
  readonly position: string;
  /** The number of times it was sent. */
  readonly tries: number;
  /** The time from the first attempt to the response. */
  readonly afterMs: number;
  readonly postId?: string | undefined;
}

const documents = {
  register: `mutation ($input: RegisterInput!) { register(input: $input) { token position userErrors { code } } }`,
  createPost: `mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id } commandId position userErrors { code } } }`,
  deletePost: `mutation ($input: DeletePostInput!) { deletePost(input: $input) { deletedId commandId position userErrors { code } } }`,
  follow: `mutation ($input: FollowInput!) { follow(input: $input) { commandId position userErrors { code } } }`,
  unfollow: `mutation ($input: FollowInput!) { unfollow(input: $input) { commandId position userErrors { code } } }`,
};
export type CommandField = keyof typeof documents;

/** Errors after which a command can be retried with the same id. */
const transientCodes = new Set(['TIMEOUT', 'OVERLOADED', 'NOT_CAUGHT_UP']);

/** The final outcome of a command. */
export interface CompletedCommand {
  readonly commandId: string;
  readonly field: CommandField;
  readonly outcome: 'accepted' | 'rejected';
  readonly position?: string;
}

export interface RetryingClient {
  readonly handle: string;
  readonly answered: readonly CompletedCommand[];
  readonly acknowledged: readonly Acknowledged[];
  /** Every error that occurred, as `CODE: message`. */
  readonly errors: ReadonlySet<string>;
  token(): string;
  /**
   * Retries a command with the same id until it is accepted or rejected. Returns the error code for a rejection.
   * @throws on a permanent error.
   */
  command(field: CommandField, input: object): Promise<Acknowledged | string>;
  /**
   * Retries a query until it succeeds.
   * @throws on a permanent error.
   */
  read<Data>(query: string, variables: object): Promise<Data>;
}

export interface RetryingClientOptions {
  readonly handle: string;
  /** Returns the server's current URL. It may wait until the server has restarted. */
  readonly url: () => string | Promise<string>;
  /** The prefix of its command ids. */
  readonly prefix?: string;
  /** Returns a signal that aborts an attempt, so that the client must retry without knowing the outcome. */
  readonly cut?: () => AbortSignal;
  /** How long it retries one request. */
  readonly timeoutMs?: number;
}

/** Creates a client that retries all transient failures. */
export function createRetryingClient(options: RetryingClientOptions): RetryingClient {
  const { handle, url, cut, prefix = `test-${handle}`, timeoutMs = 60_000 } = options;
  const acknowledged: Acknowledged[] = [];
  const answered: CompletedCommand[] = [];
  const errors = new Set<string>();
  let token: string | undefined;
  let number = 0;

  async function attempt<Data>(document: string, variables: object): Promise<GraphqlResponse<Data> | undefined> {
    const at = await url();
    try {
      return await gqlResponse(at, document, variables, token, cut?.());
    } catch (cause) {
      // After a connection error, the outcome of a command is unknown.
      errors.add(`connection: ${(cause as Error).message.slice(0, 60)}`);
      return undefined;
    }
  }

  /** Records a response's errors, and returns the first one that cannot be retried. */
  function permanentErrorOf({ errors: found }: GraphqlResponse<unknown>, what: string): Error | undefined {
    for (const { extensions, message } of found) errors.add(`${extensions?.code}: ${message}`);
    const worst = found.find(({ extensions }) => !transientCodes.has(extensions?.code ?? ''));
    return worst && new Error(`${handle}: ${what}: ${worst.extensions?.code} ${worst.message}`);
  }

  async function command(field: CommandField, fields: object): Promise<Acknowledged | string> {
    number += 1;
    const commandId = `${prefix}-${number}`;
    const input = { ...fields, commandId };
    const startedAt = performance.now();
    let tries = 0;
    let position: string | undefined;
    const result = await eventually(
      async (): Promise<Acknowledged | string | Error | undefined> => {
        tries += 1;
        const response = await attempt<Record<string, Payload | null>>(documents[field], { input });
        if (response === undefined) return undefined;
        const error = permanentErrorOf(response, field);
        if (error) return error;
        const payload = response.data?.[field];
        const rejection = payload?.userErrors[0]?.code;
        if (rejection !== undefined) {
          answered.push({ commandId, field, outcome: 'rejected' });
          return rejection;
        }
        if (typeof payload?.position !== 'string') return undefined;
        position ??= payload.position;
        if (payload.position !== position) return new Error(`${handle}: ${field}: a retry returned a different position`);
        // The command succeeded, but its result fields could not be read yet. A retry will return them.
        if (payload.token === null || payload.post === null) return undefined;
        token = payload.token ?? token;
        const ack = { commandId, field, position, tries, afterMs: performance.now() - startedAt, postId: payload.post?.id };
        acknowledged.push(ack);
        answered.push({ commandId, field, outcome: 'accepted', position });
        return ack;
      },
      `${handle}: ${field} completes`,
      timeoutMs,
    );
    if (result instanceof Error) throw result;
    return result;
  }

  async function read<Data>(query: string, variables: object): Promise<Data> {
    const result = await eventually(
      async () => {
        const response = await attempt<Data>(query, variables);
        return response && (permanentErrorOf(response, query) ?? (response.errors.length === 0 && response.data));
      },
      `${handle}: ${query} completes`,
      timeoutMs,
    );
    if (result instanceof Error) throw result;
    return result;
  }

  return {
    handle,
    acknowledged,
    answered,
    errors,
    token() {
      if (token === undefined) throw new Error(`${handle} has not registered`);
      return token;
    },
    command,
    read,
  };
}

interface Payload {
  readonly position: string | null;
  readonly token?: string | null;
  readonly post?: { readonly id: string } | null;
  readonly userErrors: readonly { readonly code: string }[];
}
