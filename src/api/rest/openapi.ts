import { readVersion } from '../../platform/version.ts';
import type { Endpoint, Example, Input } from './endpoint.ts';
import { endpoints } from './endpoints/all.ts';
import { mediaExample, upload } from './media.ts';
import { userInput } from './users.ts';

const tweetInPath: Input = { description: 'The id of a tweet.', required: true, example: '0196a2…' };

const errorSchema = {
  type: 'object',
  required: ['status', 'code', 'message'],
  properties: {
    status: { type: 'integer', example: 404 },
    code: { type: 'string', description: 'Stable, for programs: the codes of the GraphQL API.', example: 'user-not-found' },
    message: { type: 'string', description: 'For people, in English.', example: 'There is no such user.' },
    retryAfterMs: { type: 'integer', description: 'When to try again.' },
    idempotency_key: { type: 'string', description: 'Repeat the request with this Idempotency-Key: it has no second effect.' },
  },
};

/** The OpenAPI document. It is made of the endpoints, so it is never out of date. `site`: where people reach this gateway. */
export function describeEndpoints(site: string): object {
  return {
    openapi: '3.1.1',
    info: {
      title: 'Starling',
      version: readVersion().version,
      description: 'For scripts. The GraphQL API at /graphql has the same rules and more to offer.',
      license: { name: 'Apache-2.0', url: 'https://www.apache.org/licenses/LICENSE-2.0' },
    },
    // Not `.`: some clients would ask for `/rest//user`.
    servers: [{ url: '../rest', description: 'Where this document is.' }],
    paths: { ...pathsOf(endpoints), '/media': uploadPath(site) },
    components: {
      securitySchemes: { token: { type: 'http', scheme: 'bearer', description: 'The token of POST /session.' } },
      schemas: { Error: errorSchema },
    },
  };
}

function pathsOf(all: readonly Endpoint[]): Readonly<Record<string, object>> {
  const paths: Record<string, Record<string, object>> = {};
  for (const endpoint of all) {
    const path = endpoint.path.replaceAll(/:(\w+)/g, '{$1}');
    (paths[path] ??= {})[endpoint.method.toLowerCase()] = operationOf(endpoint);
  }
  return { ...paths, '/status': { get: statusOperation } };
}

function uploadPath(site: string): object {
  const schema = { type: 'object', required: ['file'], properties: upload.fields };
  return {
    // Not `..`: some clients would ask for `//media`.
    servers: [{ url: site, description: 'Beside /rest.' }],
    post: {
      operationId: 'postMedia',
      summary: upload.description,
      security: [{ token: [] }],
      requestBody: { required: true, content: { 'multipart/form-data': { schema } } },
      responses: { 200: response('Done.', schemaOf(mediaExample)), default: response('What went wrong.', schemaOf(upload.errorExample)) },
    },
  };
}

const statusOperation = {
  operationId: 'getStatus',
  summary: 'Is the system ready?',
  responses: {
    200: response('It is.', { type: 'object', properties: { status: { type: 'string', example: 'ready' } } }),
    503: response('Not yet, or not any more. What is behind stands beside it.', {
      type: 'object',
      properties: { status: { type: 'string', example: 'not ready' } },
    }),
    default: errorOf(),
  },
};

function operationOf(endpoint: Endpoint): object {
  const { method, path, description, signedIn, isList, example } = endpoint;
  const inputs = Object.entries(endpoint.input ?? {});
  const row = schemaOf(example);
  const names = [...path.matchAll(/:(\w+)/g)].map(([, name]) => parameter(name!, name === 'tweet_id' ? tweetInPath : userInput, 'path'));
  const ofBody = method === 'POST' ? inputs : inputs.filter(([, { secret }]) => secret);
  const ofQuery = method === 'POST' ? [] : inputs.filter(([, { secret }]) => !secret);
  return {
    operationId: `${method.toLowerCase()}${path.split('/')[1]!.replace(/^./, (letter) => letter.toUpperCase())}`,
    summary: description,
    ...(signedIn && { security: [{ token: [] }] }),
    parameters: [
      ...names,
      ...ofQuery.map(([name, input]) => parameter(name, input, 'query')),
      ...(isList ? listParameters : []),
      ...(method === 'GET' || endpoint.ignoresKey ? [] : [idempotencyKey]),
    ],
    ...(ofBody.length > 0 && { requestBody: bodyOf(ofBody) }),
    responses: {
      200: response(isList ? 'A page. The header Link leads to the next one.' : 'Done.', isList ? { type: 'array', items: row } : row),
      default: errorOf(),
    },
  };
}

const listParameters = [
  { name: 'limit', in: 'query', description: 'How many.', schema: { type: 'integer', minimum: 1, maximum: 100, default: 10 } },
  { name: 'after', in: 'query', description: 'From the header Link of the page before.', schema: { type: 'string' } },
];

const idempotencyKey = {
  name: 'Idempotency-Key',
  in: 'header',
  description: 'Any text of yours. A request that is repeated with it has no second effect, and gets the same answer.',
  schema: { type: 'string' },
};

function parameter(name: string, { description, required, example }: Input, place: 'path' | 'query'): object {
  return { name, in: place, required: required ?? false, description, schema: { type: 'string', example } };
}

function bodyOf(inputs: readonly (readonly [string, Input])[]): object {
  const required = inputs.filter(([, input]) => input.required && !input.unless).map(([name]) => name);
  const properties = Object.fromEntries(
    inputs.map(([name, { description, example, isList }]) => [
      name,
      isList ? { type: 'array', items: { type: 'string', example }, description } : { type: 'string', description, example },
    ]),
  );
  const schema = { type: 'object', ...(required.length > 0 && { required }), properties };
  return { required: true, content: { 'application/json': { schema }, 'application/x-www-form-urlencoded': { schema } } };
}

/** Response fields, at any depth. */
const mayBeAbsent = new Set(['answer', 'avatar_url', 'header_url']);
const mayBeNull = new Set(['description', 'focus']);

function schemaOf(example: Example[string], name = ''): object {
  if (Array.isArray(example)) return { type: 'array', items: schemaOf(example[0] as Example) };
  const type = mayBeNull.has(name) ? [typeof example, 'null'] : typeof example;
  if (typeof example !== 'object') return { type, example };
  const properties = Object.fromEntries(Object.entries(example).map(([field, value]) => [field, schemaOf(value, field)]));
  return { type, required: Object.keys(example).filter((field) => !mayBeAbsent.has(field)), properties };
}

function response(description: string, schema: object): object {
  return { description, content: { 'application/json': { schema } } };
}

function errorOf(): object {
  return response('What went wrong.', { $ref: '#/components/schemas/Error' });
}
