import type { FastifyRequest } from 'fastify';
import { newCommandId } from '../../events/ids.ts';
import { isRecord } from '../../platform/json.ts';
import type { Random } from '../../platform/random.ts';
import { statusOf } from '../../gateway/errors.ts';
import { RestError } from './endpoint.ts';
import type { Call, Endpoint, GraphqlData } from './endpoint.ts';

const limitDefault = 10;
const limitMax = 100;

/** Status of a "no" of the network; 422 for all others. */
const statuses: Readonly<Record<string, number>> = {
  'account-suspended': 403,
  blocked: 403,
  'command-id-reused': 409,
  'handle-taken': 409,
  'media-not-found': 404,
  'not-the-author': 403,
  'not-your-thread': 403,
  'answers-closed': 403,
  'cannot-hide-answer': 403,
  'post-not-found': 404,
  'registration-closed': 403,
  'invitation-needed': 403,
  'invitation-invalid': 403,
  'reason-needed': 403,
  'application-pending': 403,
  'application-refused': 403,
  'user-not-found': 404,
  'wrong-credentials': 401,
};

interface GraphqlAnswer {
  readonly data?: unknown;
  readonly errors?: readonly { readonly message: string; readonly extensions?: Readonly<Record<string, unknown>> }[];
}

/** Reads a request. @throws {Refusal} for a missing or malformed part. */
export function parseCall(
  endpoint: Endpoint,
  request: FastifyRequest,
  random: Random,
  answer: (operation: { query: string; variables: object }) => Promise<GraphqlAnswer>,
): Call {
  const query = request.query as Readonly<Record<string, unknown>>;
  const key = request.headers['idempotency-key'];
  // A key of our own can be told in an error, so that nobody writes twice what is only late.
  const commandId = endpoint.method === 'GET' ? undefined : typeof key === 'string' ? key : newCommandId(random);
  return {
    path: request.params as Record<string, string>,
    ...readInput(endpoint, isRecord(request.body) ? request.body : {}, endpoint.method === 'POST' ? {} : query),
    page: readPage(endpoint, query),
    commandId,
    async graphql(document, variables) {
      const { data, errors = [] } = await answer({ query: document, variables });
      const [error] = errors;
      if (error !== undefined) throw refusalOf(error, commandId);
      throwUserErrors(data as GraphqlData);
      return data as GraphqlData;
    },
  };
}

function readInput(endpoint: Endpoint, body: Readonly<Record<string, unknown>>, query: Readonly<Record<string, unknown>>) {
  const input: Record<string, string> = {};
  const lists: Record<string, readonly string[]> = {};
  for (const [name, { required, unless, secret, isList, description }] of Object.entries(endpoint.input ?? {})) {
    const value = Object.hasOwn(body, name) ? body[name] : secret ? undefined : query[name];
    const all = Array.isArray(value) ? value : [value];
    if (value === undefined || value === null) {
      if (required && !(unless && body[unless])) throw malformed(`"${name}" is missing. ${description}`);
    } else if (isList) {
      if (!all.every((each) => typeof each === 'string')) throw malformed(`"${name}" has to be a list of texts.`);
      lists[name] = all;
    } else if (typeof value === 'string') input[name] = value;
    else throw malformed(`"${name}" has to be one text.`);
  }
  return { input, lists };
}

function readPage({ isList }: Endpoint, { limit, after }: Readonly<Record<string, unknown>>): Call['page'] {
  if (!isList) return { first: limitDefault };
  const first = limit === undefined ? limitDefault : Number(limit);
  if (!Number.isInteger(first) || first < 1 || first > limitMax) throw malformed(`"limit" is a number from 1 to ${limitMax}.`);
  if (after !== undefined && typeof after !== 'string') throw malformed('"after" has to be one text.');
  return { first, ...(after !== undefined && { after }) };
}

function malformed(message: string): RestError {
  return new RestError(400, 'BAD_USER_INPUT', message);
}

function refusalOf({ message, extensions = {} }: NonNullable<GraphqlAnswer['errors']>[number], commandId: string | undefined): RestError {
  const { code, retryAfterMs, errorId } = extensions;
  const details = {
    ...(retryAfterMs !== undefined && { retryAfterMs }),
    ...(errorId !== undefined && { errorId }),
    ...((code === 'TIMEOUT' || code === 'NOT_CAUGHT_UP') && commandId !== undefined && { idempotency_key: commandId }),
  };
  if (code !== 'NOT_CAUGHT_UP') return new RestError(statusOf(code), String(code), message, details);
  const written = 'It was written, but cannot be read yet. Repeat it with this Idempotency-Key for the answer.';
  return new RestError(503, code, commandId === undefined ? message : written, details);
}

/** Each mutation has them in its payload. @throws {Refusal} */
function throwUserErrors(data: GraphqlData): void {
  for (const payload of Object.values(data)) {
    const [error] = (payload as { userErrors?: { code: string; message: string }[] } | null)?.userErrors ?? [];
    if (error !== undefined) throw new RestError(statuses[error.code] ?? 422, error.code, error.message);
  }
}
