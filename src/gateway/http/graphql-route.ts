import type { IncomingMessage } from 'node:http';
import type { FastifyInstance, FastifyReply, FastifyRequest, onRequestHookHandler } from 'fastify';
import { Kind, getOperationAST } from 'graphql';
import type { GraphQLFormattedError, GraphQLSchema, OperationDefinitionNode } from 'graphql';
import mercurius from 'mercurius';
import { limits } from '../../config/limits.ts';
import type { GatewayContext, GatewayServices } from '../context.ts';
import { apiError, badUserInput, hasCode, statusOf } from '../errors.ts';
import { checkComplexity, documentsRememberedMax, parseDocument, parseRequest, readQueryString } from '../graphql/documents.ts';
import type { GraphqlRequest } from '../graphql/documents.ts';
import type { AskingRequest, TrustedProxies } from './client-info.ts';
import { describeFault, NotAcceptable } from './faults.ts';
import { readText } from './admission.ts';
import { createContext } from '../context.ts';
import { CompiledOperations, bytesOf, toJson } from '../graphql/compiled-operations.ts';
import type { Executed, Json } from '../graphql/compiled-operations.ts';
import { findSession } from '../sessions/sessions-postgres.ts';
import type { SignedIn } from '../sessions/sessions.ts';
import { HttpClientInfo } from './client-info.ts';

/**
 * /graphql: POST for one operation or a batch, GET for one query. What comes often is compiled, and Mercurius executes the rest. The route around both is
 * ours, for exact errors and limits.
 *
 * POST takes nothing but JSON, so that a page of another origin cannot make a browser send a mutation without asking.
 * @returns what answers an operation, for other faces.
 */
export async function addGraphqlRoute(
  app: FastifyInstance,
  services: GatewayServices,
  options: { readonly schema: GraphQLSchema; readonly admit: onRequestHookHandler; readonly trustedProxies?: TrustedProxies },
): Promise<AnswerOperation> {
  const { maskError } = services;
  await app.register(mercurius, {
    schema: options.schema,
    routes: false,
    cache: documentsRememberedMax,
    graphql: { parseOptions: { maxTokens: limits.queryTokensMax }, validateOptions: { maxErrors: 10 } },
    // The answerer masks errors, for whoever executed.
    errorFormatter: (response) => ({ statusCode: 200, response }),
  });
  const answerOperation = createAnswerer({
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
  return async (body, request) => {
    const { json, ...rest } = await answerOperation(body, request);
    return json === undefined ? rest : { data: JSON.parse(bytesOf(json).toString()) as unknown, ...rest };
  };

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

/** The answer to one operation. `data` is undefined when it was not executed: the document, the variables or the limits were at fault. */
export interface Answer {
  readonly data?: unknown;
  readonly errors?: readonly GraphQLFormattedError[];
}

/** Answers one operation of an HTTP request. */
export type AnswerOperation = (body: unknown, request: AskingRequest) => Promise<Answer>;

/** An answer whose data is JSON already. */
type Written = Pick<Executed, 'json'> & Pick<Answer, 'errors'>;

function jsonOf({ json, errors }: Written): Json {
  if (json === undefined) return toJson({ errors });
  return errors ? `{"data":${json},"errors":${toJson(errors)}}` : `{"data":${json}}`;
}

/** `spent`: the complexity of all operations of a batch together. */
function createAnswerer(options: {
  readonly schema: GraphQLSchema;
  readonly services: GatewayServices;
  readonly trustedProxies?: TrustedProxies;
  /** Validates and executes an operation that is not compiled. */
  readonly execute: (request: GraphqlRequest, context: GatewayContext) => Promise<Executed>;
}): (body: unknown, request: AskingRequest, spent?: { complexity: number }) => Promise<Written> {
  const { schema, services, trustedProxies } = options;
  const { maskError, publicUrl } = services;
  const compiledOperations = new CompiledOperations(schema);
  const failed = (errors: readonly unknown[]): Written => ({ errors: errors.map((error) => maskError(error)) });

  /** A token without a session refuses all operations but those that open one: clients send the old token along. */
  async function signIn(
    definition: OperationDefinitionNode | null | undefined,
    authorization: string | undefined,
  ): Promise<SignedIn | null> {
    try {
      return await findSession(services.sessions, authorization);
    } catch (error) {
      if (hasCode(error, 'UNAUTHENTICATED') && opensSession(definition)) return null;
      throw error;
    }
  }

  return async (body, request, spent = { complexity: 0 }) => {
    try {
      const operation = parseRequest(body);
      const parsed = parseDocument(schema, operation.query);
      if ('errors' in parsed) return failed(parsed.errors);
      const definition = getOperationAST(parsed.document, operation.operationName);
      if (definition?.operation === 'subscription')
        throw badUserInput('Subscriptions go over a WebSocket, with the protocol graphql-transport-ws.');
      spent.complexity = checkComplexity(parsed.measures, operation.operationName, operation.variables, spent.complexity);
      const session = await signIn(definition, request.headers.authorization);
      const context = createContext(services, session, new HttpClientInfo(request, { trustedProxies, publicUrl }));
      const compiled = definition && compiledOperations.execute(definition, operation, context);
      const { json, errors } = await (compiled ?? options.execute(operation, context));
      return errors ? { json, ...failed(errors) } : { json };
    } catch (error) {
      return failed(errorsIn(error));
    }
  };
}

function opensSession(definition: OperationDefinitionNode | null | undefined): boolean {
  const selections = definition?.operation === 'mutation' ? definition.selectionSet.selections : [];
  return (
    selections.length > 0 &&
    selections.every((selection) => selection.kind === Kind.FIELD && ['login', 'register'].includes(selection.name.value))
  );
}

/** Mercurius wraps the errors of documents and variables into one. */
function errorsIn(error: unknown): readonly unknown[] {
  const { errors } = error as { errors?: unknown };
  return Array.isArray(errors) ? errors : [error];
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

// How an answer is labelled, by GraphQL over HTTP (September 2026, section 5). Its own media type tells clients that also an error comes from GraphQL
// and not from a proxy on the way.

const graphqlResponse = 'application/graphql-response+json';
const json = 'application/json';

interface MediaRange {
  readonly type: string;
  readonly quality: number;
}

/** The media type that the client prefers; undefined when it accepts neither. Without a preference it is plain JSON, which all clients read. */
function acceptedType(accept: string | undefined): string | undefined {
  if (accept === undefined || accept.trim() === '') return json;
  const ranges = accept.split(',').map(parseRange);
  const [ofResponse, ofJson] = [qualityOf(graphqlResponse, ranges), qualityOf(json, ranges)];
  const isNamed = ranges.some(({ type }) => type === graphqlResponse);
  if (ofResponse > 0 && (ofResponse > ofJson || (isNamed && ofResponse === ofJson))) return graphqlResponse;
  return ofJson > 0 ? json : undefined;
}

/** Errors have the media type of GraphQL also for clients that did not ask for it. */
function contentType(status: number, accept: string | undefined): string {
  return `${status >= 400 ? graphqlResponse : (acceptedType(accept) ?? json)}; charset=utf-8`;
}

function parseRange(text: string): MediaRange {
  const [type = '', ...parameters] = text.split(';').map((part) => part.trim().toLowerCase());
  const quality = parameters.find((parameter) => parameter.startsWith('q='));
  return { type, quality: quality === undefined ? 1 : Number(quality.slice(2)) || 0 };
}

/** By the range that names the type most exactly (RFC 9110, 12.5.1). */
function qualityOf(type: string, ranges: readonly MediaRange[]): number {
  for (const name of [type, 'application/*', '*/*']) {
    const range = ranges.find((each) => each.type === name);
    if (range !== undefined) return range.quality;
  }
  return 0;
}
