import { readVersion } from '../../platform/version.ts';
import type { Endpoint, Example, Input } from './endpoint.ts';
import { endpoints } from './endpoints/all.ts';
import { mediaExample, upload } from './media.ts';
import { userInput } from './users.ts';

const tweetInPath: Input = { description: 'The id of a post.', required: true, example: '0196a2…' };

const errorSchema = {
  type: 'object',
  required: ['status', 'code', 'message'],
  properties: {
    status: { type: 'integer', example: 404 },
    code: { type: 'string', description: 'A stable, machine-readable code, shared with the GraphQL API.', example: 'user-not-found' },
    message: { type: 'string', description: 'A human-readable message in English.', example: 'User not found.' },
    retryAfterMs: { type: 'integer', description: 'How long to wait before retrying, in milliseconds.' },
    idempotency_key: { type: 'string', description: 'Send this as the Idempotency-Key header to retry safely.' },
  },
};

/** Generates the OpenAPI document from the endpoint definitions. `site` is the public URL. */
export function createOpenApiDocument(site: string): object {
  return {
    openapi: '3.1.1',
    info: {
      title: 'Starling',
      version: readVersion().version,
      description: 'A REST API for scripts. The GraphQL API at /graphql enforces the same rules and has more features.',
      license: { name: 'Apache-2.0', url: 'https://www.apache.org/licenses/LICENSE-2.0' },
    },
    // With `.`, some clients would request `/rest//user`.
    servers: [{ url: '../rest', description: 'This server.' }],
    paths: { ...buildPaths(endpoints), '/media': uploadPath(site) },
    components: {
      securitySchemes: { token: { type: 'http', scheme: 'bearer', description: 'A token from POST /session.' } },
      schemas: { Error: errorSchema },
    },
  };
}

function buildPaths(all: readonly Endpoint[]): Readonly<Record<string, object>> {
  const paths: Record<string, Record<string, object>> = {};
  for (const endpoint of all) {
    const path = endpoint.path.replaceAll(/:(\w+)/g, '{$1}');
    (paths[path] ??= {})[endpoint.method.toLowerCase()] = buildOperation(endpoint);
  }
  return { ...paths, '/status': { get: statusOperation } };
}

function uploadPath(site: string): object {
  const schema = { type: 'object', required: ['file'], properties: upload.fields };
  return {
    // With `..`, some clients would request `//media`.
    servers: [{ url: site, description: 'This endpoint is not under /rest.' }],
    post: {
      operationId: 'postMedia',
      summary: upload.description,
      security: [{ token: [] }],
      requestBody: { required: true, content: { 'multipart/form-data': { schema } } },
      responses: {
        200: response('Success.', inferSchema(mediaExample)),
        202: response('The file is still being transcoded.', inferSchema({ id: mediaExample.id, progress: 0.4 })),
        default: response('An error.', inferSchema(upload.errorExample)),
      },
    },
  };
}

const statusOperation = {
  operationId: 'getStatus',
  summary: 'Checks whether the server is ready.',
  responses: {
    200: response('The server is ready.', { type: 'object', properties: { status: { type: 'string', example: 'ready' } } }),
    503: response('The server is not ready. Additional fields explain why.', {
      type: 'object',
      properties: { status: { type: 'string', example: 'not ready' } },
    }),
    default: errorResponse(),
  },
};

function buildOperation(endpoint: Endpoint): object {
  const { method, path, description, requiresLogin, isList, example } = endpoint;
  const inputs = Object.entries(endpoint.input ?? {});
  const row = inferSchema(example);
  const names = [...path.matchAll(/:(\w+)/g)].map(([, name]) => parameter(name!, name === 'tweet_id' ? tweetInPath : userInput, 'path'));
  const bodyInputs = method === 'POST' ? inputs : inputs.filter(([, { secret }]) => secret);
  const queryInputs = method === 'POST' ? [] : inputs.filter(([, { secret }]) => !secret);
  return {
    operationId: `${method.toLowerCase()}${path.split('/')[1]!.replace(/^./, (letter) => letter.toUpperCase())}`,
    summary: description,
    ...(requiresLogin && { security: [{ token: [] }] }),
    parameters: [
      ...names,
      ...queryInputs.map(([name, input]) => parameter(name, input, 'query')),
      ...(isList ? listParameters : []),
      ...(method === 'GET' || endpoint.ignoresIdempotencyKey ? [] : [idempotencyKey]),
    ],
    ...(bodyInputs.length > 0 && { requestBody: buildRequestBody(bodyInputs) }),
    responses: {
      200: response(
        isList ? 'A page of results. The Link header points to the next page.' : 'Success.',
        isList ? { type: 'array', items: row } : row,
      ),
      default: errorResponse(),
    },
  };
}

const listParameters = [
  { name: 'limit', in: 'query', description: 'The page size.', schema: { type: 'integer', minimum: 1, maximum: 100, default: 10 } },
  { name: 'after', in: 'query', description: "The pagination cursor from the previous page's Link header.", schema: { type: 'string' } },
];

const idempotencyKey = {
  name: 'Idempotency-Key',
  in: 'header',
  description:
    'A unique string that you choose. Repeating a request with the same key returns the original result and has no further effect.',
  schema: { type: 'string' },
};

function parameter(name: string, { description, required, example }: Input, location: 'path' | 'query'): object {
  return { name, in: location, required: required ?? false, description, schema: { type: 'string', example } };
}

function buildRequestBody(inputs: readonly (readonly [string, Input])[]): object {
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

/** These names apply to response fields at any depth. */
const optionalFields = new Set(['answer', 'avatar_url', 'header_url', 'playback']);
const nullableFields = new Set(['description', 'focus']);

function inferSchema(example: Example[string], name = ''): object {
  if (Array.isArray(example)) return { type: 'array', items: inferSchema(example[0] as Example) };
  const type = nullableFields.has(name) ? [typeof example, 'null'] : typeof example;
  if (typeof example !== 'object') return { type, example };
  const properties = Object.fromEntries(Object.entries(example).map(([field, value]) => [field, inferSchema(value, field)]));
  return { type, required: Object.keys(example).filter((field) => !optionalFields.has(field)), properties };
}

function response(description: string, schema: object): object {
  return { description, content: { 'application/json': { schema } } };
}

function errorResponse(): object {
  return response('An error.', { $ref: '#/components/schemas/Error' });
}
