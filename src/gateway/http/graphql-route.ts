import mercurius from 'mercurius';
import type { IncomingMessage } from 'node:http';
import type { FastifyInstance, FastifyReply, FastifyRequest, onRequestHookHandler } from 'fastify';
import { getOperationAST, type GraphQLSchema } from 'graphql';
import { limits } from '../../config/limits.ts';
import type { GatewayServices } from '../context.ts';
import { apiError, badUserInput, httpStatusOf } from '../errors.ts';
import { cachedDocumentsMax, parseDocument } from '../graphql/documents.ts';
import { parseRequest, readQueryString, type GraphqlRequest } from '../graphql/request.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import { describeRequestError, NotAcceptable } from './request-errors.ts';
import { readText } from './bodies.ts';
import { toBuffer, toJson, type Json } from '../graphql/json.ts';
import { acceptedType, contentType } from './media-types.ts';
import { serializeResult, createOperationExecutor, type OperationResult } from './execute-operation.ts';
import { traceOperations } from './trace-operations.ts';
import { parseRecord } from '../../platform/json.ts';

/**
 * Serves /graphql: POST for an operation or a batch, and GET for a query. Frequent operations are compiled, and Mercurius executes the
 * rest. We define the route ourselves to control errors and limits.
 *
 * POST accepts only JSON, so a cross-origin page cannot send a mutation without a CORS preflight.
 */
export async function addGraphqlRoute(
  app: FastifyInstance,
  services: GatewayServices,
  options: { readonly schema: GraphQLSchema; readonly admit: onRequestHookHandler; readonly trustedProxies?: TrustedProxies },
): Promise<void> {
  const { maskError } = services;
  await app.register(mercurius, {
    schema: options.schema,
    routes: false,
    cache: cachedDocumentsMax,
    graphql: { parseOptions: { maxTokens: limits.queryTokensMax }, validateOptions: { maxErrors: 10 } },
    // The operation executor masks errors for both execution paths.
    errorFormatter: (response) => ({ statusCode: 200, response }),
  });
  const executor = createOperationExecutor({
    ...options,
    services,
    // Mercurius mutates the context, so it gets a copy.
    async execute({ query, variables, operationName }, context) {
      const { data, errors } = await app.graphql(query, { ...context }, variables, operationName);
      return { json: data === undefined ? undefined : toJson(data), errors };
    },
  });
  const executeOperation = traceOperations(executor, options.schema, services.tracer);

  /** Runs sequentially, so that each operation sees the changes of earlier ones. */
  async function executeBatch(bodies: readonly unknown[], request: FastifyRequest): Promise<Json> {
    if (bodies.length === 0) throw badUserInput('A batch must contain at least one operation.');
    if (bodies.length > limits.batchSizeMax)
      throw apiError('QUERY_TOO_COMPLEX', `A batch can have at most ${limits.batchSizeMax} operations. This one has ${bodies.length}.`);
    const results: OperationResult[] = [];
    const spent = { complexity: 0 };
    for (const body of bodies) results.push(await executeOperation(body, request.raw, spent));
    return `[${results.map(serializeResult).join(',')}]`;
  }

  acceptOnlyJson(app);
  app.route({
    method: ['GET', 'POST'],
    url: '/graphql',
    onRequest: [
      options.admit,
      // Check Accept first, so that no mutation runs whose response the client cannot read.
      async ({ headers: { accept } }) => {
        if (acceptedType(accept) === undefined) throw new NotAcceptable();
      },
    ],
    async handler(request, reply) {
      const parameters = request.method === 'POST' ? request.body : readQueryString(request.query as Record<string, unknown>);
      if (request.method !== 'POST' && isMutation(options.schema, parseRequest(parameters)))
        return sendError(reply.header('allow', 'POST'), badUserInput('Mutations must be sent with POST.'), 405);
      if (Array.isArray(parameters)) return sendJson(reply, 200, await executeBatch(parameters, request));
      const result = await executeOperation(parameters, request.raw);
      // An executed operation returns 200 even if it has errors.
      return sendJson(
        reply,
        result.json === undefined ? httpStatusOf(result.errors?.[0]?.extensions?.['code']) : 200,
        serializeResult(result),
      );
    },
  });
  app.route({
    method: ['PUT', 'PATCH', 'DELETE'],
    url: '/graphql',
    handler: (_, reply) =>
      sendError(reply.header('allow', 'GET, POST'), badUserInput('The GraphQL endpoint only accepts GET and POST.'), 405),
  });
  app.setErrorHandler((error, _, reply) => {
    const failure = describeRequestError(error);
    return sendError(reply, failure.error, failure.status);
  });
  app.setNotFoundHandler((_, reply) => sendError(reply, badUserInput('Not found. The GraphQL endpoint is /graphql.'), 404));

  function sendError(reply: FastifyReply, error: unknown, status?: number): FastifyReply {
    const masked = maskError(error);
    return sendJson(reply, status ?? httpStatusOf(masked.extensions?.['code']), serializeResult({ errors: [masked] }));
  }
}

/** Cheap, because parsed documents are cached. */
function isMutation(schema: GraphQLSchema, { query, operationName }: GraphqlRequest): boolean {
  const parsed = parseDocument(schema, query);
  return 'document' in parsed && getOperationAST(parsed.document, operationName)?.operation === 'mutation';
}

function sendJson(reply: FastifyReply, status: number, result: Json): FastifyReply {
  // RFC 9110 requires this header on every 401.
  if (status === 401) void reply.header('www-authenticate', 'Bearer error="invalid_token"');
  return reply
    .code(status)
    .header('content-type', contentType(status, reply.request.headers.accept))
    .header('cache-control', 'no-store')
    .send(toBuffer(result));
}

/** Other media types are rejected with 415. */
function acceptOnlyJson(app: FastifyInstance): void {
  const parseJson = app.getDefaultJsonParser('error', 'error');
  app.removeAllContentTypeParsers();
  app.addContentTypeParser('application/json', async (request: Parameters<typeof parseJson>[0], payload: IncomingMessage) => {
    const text = await readText(payload);
    return new Promise((resolve, reject) => {
      void parseJson(request, text, (error, value) => (error ? reject(explainJsonError(error, text)) : resolve(value)));
    });
  });
}

/** Fastify reports a forbidden key as if it were a syntax error. */
function explainJsonError(error: Error, text: string): Error {
  if (parseRecord(text) === undefined) return error;
  return badUserInput('The body has a key that could cause prototype pollution: "__proto__" or "constructor.prototype". Use another key.');
}
