import {
  GraphQLError,
  Kind,
  createSourceEventStream,
  validateSubscriptionArgs,
  execute,
  getOperationAST,
  type DocumentNode,
  type ExecutionArgs,
  type ExecutionResult,
  type FormattedExecutionResult,
  type GraphQLFormattedError,
  type GraphQLSchema,
  type OperationDefinitionNode,
} from 'graphql';
import { limits } from '../../config/limits.ts';
import { createContext, type GatewayServices } from '../context.ts';
import type { ErrorMask } from '../error-mask.ts';
import { apiError, badUserInput, retryAfterMs } from '../errors.ts';
import { checkComplexity } from '../graphql/query-limits.ts';
import { prepareDocument } from '../graphql/documents.ts';
import type { GraphqlRequest } from '../graphql/request.ts';
import { LiveStream, type LiveItem } from '../live/live-stream.ts';
import type { Client, StartingOperation } from './client.ts';
import { PendingOperation } from './pending-operation.ts';
import { createSocketSink } from './socket-sink.ts';
import { Executions } from './executions.ts';
import { traceOperation } from './trace-operation.ts';

export interface OperationArgs extends ExecutionArgs {
  readonly starting: StartingOperation & { readonly client: Client; readonly source: string; readonly isResumable: boolean };
  readonly traceparent: unknown;
}

/** A subscription could not start. The client receives only `errors`. */
class SubscribeFailed extends Error {
  override readonly name = 'SubscribeFailed';
  readonly errors: readonly GraphQLError[];
  constructor(errors: readonly GraphQLError[]) {
    super('the subscription could not start');
    this.errors = errors;
  }
}

/**
 * Runs operations over a WebSocket, with the same limits as over HTTP.
 *
 * A client may complete an operation that is still starting, and then reuse its id. graphql-ws identifies operations only by id and would
 * confuse the two, so the replaced operation's promise never settles.
 */
export class Operations {
  readonly #schema: GraphQLSchema;
  readonly #services: GatewayServices;
  readonly #maskError: ErrorMask;
  readonly #executions: Executions;

  constructor({ schema, services }: { schema: GraphQLSchema; services: GatewayServices }) {
    this.#schema = schema;
    this.#services = services;
    this.#maskError = (error) => withWebSocketAuthHint(services.maskError(error));
    this.#executions = new Executions({
      maskError: this.#maskError,
      createAnonymousContext: (publicUrl) => createContext(services, null, { address: '', publicUrl }),
    });
  }

  /** Validates an operation, or returns the errors to send. `running` is the client's operation count, including this one. */
  prepare(client: Client, id: string, request: GraphqlRequest, running: number): OperationArgs | readonly GraphQLError[] {
    try {
      checkCount(Math.max(running, client.starting.size + 1));
      const { query, operationName, variables } = request;
      const { resumable, resumeToken } = request.extensions ?? {};
      if (resumeToken !== undefined && resumeToken !== null && typeof resumeToken !== 'string')
        throw badUserInput('"extensions.resumeToken" must be a string or null.');
      const prepared = prepareDocument(this.#schema, query);
      if ('errors' in prepared) return prepared.errors;
      const { document, analysis } = prepared;
      const definition = getOperationAST(document, operationName);
      if (!definition)
        throw badUserInput('Cannot determine which operation to run. Set "operationName" to the name of an operation in the document.');
      if (definition.operation === 'subscription') checkSize(client.messageBytes, document);
      checkComplexity(analysis, operationName, variables);
      for (const other of client.starting) if (other.id === id) other.replaced = true;
      const starting = { client, id, source: query, isResumable: resumable === true, replaced: false };
      client.starting.add(starting);
      const contextValue = createContext(this.#services, client.session, client.clientInfo, client.hasServerKey);
      if (resumeToken !== undefined) contextValue.resumeToken = resumeToken;
      return {
        schema: this.#schema,
        document,
        variableValues: pickDeclaredVariables(definition, variables),
        operationName,
        contextValue,
        starting,
        traceparent: request.extensions?.['traceparent'],
      };
    } catch (error) {
      if (error instanceof GraphQLError) return [error];
      throw error;
    }
  }

  /** The returned operation ends with the subscription. Pass its errors to `formatErrors`. */
  async subscribe(args: OperationArgs): Promise<PendingOperation> {
    let operation: PendingOperation;
    try {
      operation = this.#connect(args, await openStream(args, this.#services));
    } catch (error) {
      operation = new PendingOperation(() => undefined);
      operation.fail(error instanceof Error ? error : new Error(String(error)));
    }
    if (!isReplaced(args)) return operation;
    await operation.return();
    return never();
  }

  /** Executes a query or mutation. */
  async execute(args: OperationArgs): Promise<ExecutionResult> {
    const result = await traceOperation<ExecutionResult>(execute, this.#services.tracer)(args);
    return isReplaced(args) ? never() : result;
  }

  /** Masks the errors that ended an operation. */
  formatErrors(errors: readonly GraphQLError[]): GraphQLFormattedError[] {
    return errors.flatMap((error) => {
      // graphql-ws wraps a subscription's error. Unlike the wrapper, execution errors have a path.
      const cause = error.path === undefined && error.originalError ? error.originalError : error;
      return cause instanceof SubscribeFailed ? cause.errors.map((each) => this.#maskError(each)) : [this.#maskError(cause)];
    });
  }

  formatResult({ data, errors }: ExecutionResult): FormattedExecutionResult {
    if (!errors) return { data: data ?? null };
    return { ...(data === undefined ? {} : { data }), errors: errors.map((error) => this.#maskError(error)) };
  }

  #connect(args: OperationArgs, stream: LiveStream<LiveItem>): PendingOperation {
    const { client, id, source, isResumable } = args.starting;
    const { session, clientInfo, hasServerKey } = client;
    const operation = new PendingOperation(() => stream.end());
    const group = this.#executions.join({
      args,
      source,
      resumeTokenOf: isResumable ? (stream.resumeTokenOf ?? noResumeToken) : undefined,
      viewerId: session?.userId ?? null,
      hasServerKey,
      publicUrl: clientInfo.publicUrl,
      newContext: () => createContext(this.#services, session, clientInfo, hasServerKey),
    });
    const field = rootFieldOf(args);
    const onDelivered = () => this.#services.pushCounts.add(field);
    stream.attach(createSocketSink({ client, id, isResumable, group, operation, onDelivered, maskError: this.#maskError }));
    return operation;
  }
}

const noResumeToken = (): null => null;

/** The default message suggests an HTTP header, which browsers cannot set on a WebSocket. */
function withWebSocketAuthHint(error: GraphQLFormattedError): GraphQLFormattedError {
  if (error.extensions?.['code'] !== 'UNAUTHENTICATED' || error.extensions['messageId'] === undefined) return error;
  return { ...error, message: 'Authentication required. Send { "authorization": "Bearer TOKEN" } as the payload of connection_init.' };
}

/** @throws RATE_LIMITED */
function checkCount(operations: number): void {
  const max = limits.subscriptionsPerSocketMax;
  if (operations <= max) return;
  const message = `A connection can have at most ${max} active operations. Complete one, or open another connection.`;
  throw apiError('RATE_LIMITED', message, { retryAfterMs });
}

/**
 * The message and document stay in memory for the life of the subscription.
 * @throws QUERY_TOO_COMPLEX
 */
function checkSize(messageBytes: number, { tokenCount = 0 }: DocumentNode): void {
  const { subscribeBytesMax, subscribeTokensMax } = limits;
  if (messageBytes > subscribeBytesMax)
    throw apiError('QUERY_TOO_COMPLEX', `A subscribe message can have at most ${subscribeBytesMax} bytes. This one has ${messageBytes}.`);
  if (tokenCount > subscribeTokensMax)
    throw apiError(
      'QUERY_TOO_COMPLEX',
      `A subscription document can have at most ${subscribeTokensMax} tokens. This one has ${tokenCount}.`,
    );
}

async function openStream(args: OperationArgs, { tracer }: GatewayServices): Promise<LiveStream<LiveItem>> {
  const source = await traceOperation(createStream, tracer)(args);
  if (source instanceof LiveStream) return source as LiveStream<LiveItem>;
  throw new SubscribeFailed(('errors' in source && source.errors) || [badUserInput('The subscription must select a field.')]);
}

function createStream(args: ExecutionArgs): ReturnType<typeof createSourceEventStream> {
  const validated = validateSubscriptionArgs(args);
  return 'schema' in validated ? createSourceEventStream(validated) : { errors: validated };
}

function isReplaced({ starting }: OperationArgs): boolean {
  starting.client.starting.delete(starting);
  return starting.replaced;
}

/** Creates a new promise each time, so that it and its waiters can be garbage collected. */
function never(): Promise<never> {
  return new Promise(() => undefined);
}

/** Drops undeclared variables, which would otherwise stay in memory with the subscription. */
function pickDeclaredVariables(
  { variableDefinitions }: OperationDefinitionNode,
  variables: GraphqlRequest['variables'],
): GraphqlRequest['variables'] {
  const names = (variableDefinitions ?? []).map(({ variable }) => variable.name.value);
  return variables && Object.fromEntries(names.flatMap((name) => (Object.hasOwn(variables, name) ? [[name, variables[name]]] : [])));
}

function rootFieldOf({ document, operationName }: OperationArgs): string {
  const selection = getOperationAST(document, operationName)?.selectionSet.selections[0];
  return selection?.kind === Kind.FIELD ? selection.name.value : 'other';
}
