import mercurius from 'mercurius';
import type { IncomingMessage } from 'node:http';
import type { FastifyInstance, FastifyReply, FastifyRequest, onRequestHookHandler } from 'fastify';
import { getOperationAST } from 'graphql';
import type { GraphQLSchema } from 'graphql';
import { limits } from '../../config/limits.ts';
import type { GatewayServices } from '../context.ts';
import { apiError, badUserInput, statusOf } from '../errors.ts';
import { documentsRememberedMax, parseDocument } from '../graphql/documents.ts';
import { parseRequest, readQueryString } from '../graphql/request.ts';
import type { GraphqlRequest } from '../graphql/request.ts';
import type { TrustedProxies } from '../../config/addresses/trusted-proxies.ts';
import { describeFault, NotAcceptable } from './faults.ts';
import { readText } from './bodies.ts';
import { bytesOf, toJson } from '../graphql/compiled-operations.ts';
import type { Json } from '../graphql/compiled-operations.ts';
import { acceptedType, contentType } from './media-types.ts';
import { jsonOf, createOperationExecutor } from './execute-operation.ts';
import type { Written } from './execute-operation.ts';

/**
 * /graphql: POST for one operation or a batch, GET for one query. What comes often is compiled, and Mercurius executes the rest. The route around both is
 * ours, for exact errors and limits.
 *
 * POST takes nothing but JSON, so that a page of another origin cannot make a browser send a mutation without asking.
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
    cache: documentsRememberedMax,
    graphql: { parseOptions: { maxTokens: limits.queryTokensMax }, validateOptions: { maxErrors: 10 } },
    // The answerer masks errors, for whoever executed.
    errorFormatter: (response) => ({ statusCode: 200, response }),
  });
  const answerOperation = createOperationExecutor({
    ...options,
    services,
    // Mercurius writes into the context.
    async execute({ query, variables, operationName }, context) {
      const { data, errors } = await app.graphql(query, { ...context }, variables, operationName);
      return { json: data === undefined ? undefined : toJson(data), errors };
    },
  });

  /** One after the other, so that an operation sees what the ones before it have changed. */
  async function answerBatch(bodies: readonly unknown[], request: FastifyRequest): Promise<Json> {
    if (bodies.length === 0) throw badUserInput('A batch has at least one operation.');
    if (bodies.length > limits.batchSizeMax)
      throw apiError('QUERY_TOO_COMPLEX', `A batch has at most ${limits.batchSizeMax} operations; this one has ${bodies.length}.`);
    const answers: Written[] = [];
    const spent = { complexity: 0 };
    for (const body of bodies) answers.push(await answerOperation(body, request.raw, spent));
    return `[${answers.map(jsonOf).join(',')}]`;
  }

  acceptOnlyJson(app);
  app.route({
    method: ['GET', 'POST'],
    url: '/graphql',
    onRequest: [
      options.admit,
      // Before a mutation is carried out whose answer the client could not read.
      async ({ headers: { accept } }) => {
        if (acceptedType(accept) === undefined) throw new NotAcceptable();
      },
    ],
    async handler(request, reply) {
      const parameters = request.method === 'POST' ? request.body : readQueryString(request.query as Record<string, unknown>);
      if (request.method !== 'POST' && isMutation(options.schema, parseRequest(parameters)))
        return sendError(reply.header('allow', 'POST'), badUserInput('Mutations are sent with POST.'), 405);
      if (Array.isArray(parameters)) return sendAnswer(reply, 200, await answerBatch(parameters, request));
      const answer = await answerOperation(parameters, request.raw);
      // An operation that was executed is 200, also with errors.
      return sendAnswer(reply, answer.json === undefined ? statusOf(answer.errors?.[0]?.extensions?.['code']) : 200, jsonOf(answer));
    },
  });
  app.route({
    method: ['PUT', 'PATCH', 'DELETE'],
    url: '/graphql',
    handler: (_, reply) => sendError(reply.header('allow', 'GET, POST'), badUserInput('GraphQL takes GET and POST.'), 405),
  });
  app.setErrorHandler((error, _, reply) => {
    const fault = describeFault(error);
    return sendError(reply, fault.error, fault.status);
  });
  app.setNotFoundHandler((_, reply) => sendError(reply, badUserInput('There is nothing here. GraphQL is at /graphql.'), 404));

  function sendError(reply: FastifyReply, error: unknown, status?: number): FastifyReply {
    const masked = maskError(error);
    return sendAnswer(reply, status ?? statusOf(masked.extensions?.['code']), jsonOf({ errors: [masked] }));
  }
}

/** Parsed documents are remembered, so to look costs nothing. */
function isMutation(schema: GraphQLSchema, { query, operationName }: GraphqlRequest): boolean {
  const parsed = parseDocument(schema, query);
  return 'document' in parsed && getOperationAST(parsed.document, operationName)?.operation === 'mutation';
}

function sendAnswer(reply: FastifyReply, status: number, answer: Json): FastifyReply {
  // RFC 9110 wants it with each 401.
  if (status === 401) void reply.header('www-authenticate', 'Bearer error="invalid_token"');
  return reply
    .code(status)
    .header('content-type', contentType(status, reply.request.headers.accept))
    .header('cache-control', 'no-store')
    .send(bytesOf(answer));
}

/** Other media types are refused with 415. */
function acceptOnlyJson(app: FastifyInstance): void {
  const parseJson = app.getDefaultJsonParser('error', 'error');
  app.removeAllContentTypeParsers();
  app.addContentTypeParser('application/json', async (request: Parameters<typeof parseJson>[0], payload: IncomingMessage) => {
    const text = await readText(payload);
    return new Promise((resolve, reject) => {
      void parseJson(request, text, (error, value) => (error ? reject(error) : resolve(value)));
    });
  });
}
