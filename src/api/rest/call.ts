import type { FastifyRequest } from 'fastify';
import { limits } from '../../config/limits.ts';
import { newCommandId } from '../../events/ids.ts';
import { isRecord } from '../../platform/json.ts';
import type { Random } from '../../platform/random.ts';
import type { Call, Endpoint } from './endpoint.ts';
import { malformed } from './errors.ts';

const limitDefault = 10;
const limitMax = 100;

type Fields = Readonly<Record<string, unknown>>;

export interface RestRoute {
  readonly Params: Readonly<Record<string, string>>;
  readonly Querystring: Fields;
}

/** @throws {RestError} if a field is missing or malformed. */
export function parseCall(endpoint: Endpoint, { params, query, headers, body }: FastifyRequest<RestRoute>, random: Random): Call {
  const key = headers['idempotency-key'];
  const fields = isRecord(body) ? body : {};
  refuseIgnored(endpoint, fields, query);
  return {
    path: params,
    input: readInput(endpoint, fields, endpoint.method === 'POST' ? {} : query),
    page: readPage(endpoint, query),
    // A timeout reports the generated key, so that the client can retry without writing twice.
    commandId: endpoint.method === 'GET' ? null : typeof key === 'string' ? key : newCommandId(random),
  };
}

function refuseIgnored({ neverIgnores = [], input = {} }: Endpoint, body: Fields, query: Fields): void {
  const isSet = (value: unknown) => Boolean(value) && value !== 'false';
  for (const name of neverIgnores) {
    if (!Object.hasOwn(input, name) && isSet(body[name] ?? query[name]))
      throw malformed(`"${name}" is not supported. The fields are ${Object.keys(input).join(', ')}.`);
    if (isSet(query[name]) && query[name] !== body[name]) throw malformed(`"${name}" must be in the body.`);
  }
}

function readInput(endpoint: Endpoint, body: Fields, query: Fields): Fields {
  const input: Record<string, string | readonly string[]> = {};
  for (const [name, { required, unless, secret, isList, check, description }] of Object.entries(endpoint.input ?? {})) {
    const value = Object.hasOwn(body, name) ? body[name] : secret ? undefined : query[name];
    if (value === undefined || value === null) {
      if (required && !(unless && body[unless])) throw malformed(`"${name}" is missing. ${description}`);
    } else if (isList) {
      input[name] = readList(name, value);
    } else {
      if (typeof value !== 'string') throw malformed(`"${name}" must be a single string.`);
      check?.(value);
      input[name] = value;
    }
  }
  return input;
}

function readList(name: string, value: unknown): readonly string[] {
  const items: unknown[] = Array.isArray(value) ? value : [value];
  if (!items.every((item) => typeof item === 'string')) throw malformed(`"${name}" must be a list of strings.`);
  if (items.length > limits.requestFieldsMax) throw malformed(`"${name}" has too many items.`);
  return items;
}

function readPage({ isList }: Endpoint, { limit, after }: Fields): Call['page'] {
  if (!isList) return { first: limitDefault };
  const first = limit === undefined ? limitDefault : Number(limit);
  if (!Number.isInteger(first) || first < 1 || first > limitMax) throw malformed(`"limit" must be an integer from 1 to ${limitMax}.`);
  if (after !== undefined && typeof after !== 'string') throw malformed('"after" must be a single string.');
  return { first, ...(after !== undefined && { after }) };
}
