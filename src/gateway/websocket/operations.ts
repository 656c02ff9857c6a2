import { GraphQLError, Kind, createSourceEventStream, execute, getOperationAST } from 'graphql';
import type {
  DocumentNode,
  ExecutionArgs,
  ExecutionResult,
  FormattedExecutionResult,
  GraphQLFormattedError,
  GraphQLSchema,
  OperationDefinitionNode,
} from 'graphql';
import { limits } from '../../config/limits.ts';
import { createContext } from '../context.ts';
import type { GatewayServices } from '../context.ts';
import type { ErrorMask } from '../error-mask.ts';
import { apiError, badUserInput, retryAfterMs } from '../errors.ts';
import { checkComplexity } from '../graphql/query-limits.ts';
import { prepareDocument } from '../graphql/documents.ts';
import type { GraphqlRequest } from '../graphql/request.ts';
import { LiveStream } from '../live/live-stream.ts';
import type { Client, Starting } from './client.ts';
import { PendingOperation } from './pending-operation.ts';
import { createSocketSink } from './socket-sink.ts';
import type { Pushed } from '../live/live-stream.ts';
import { Executions } from './executions.ts';

/** One operation of a client. */
export interface OperationArgs extends ExecutionArgs {
  readonly starting: Starting & { readonly client: Client; readonly source: string };
}

/** A subscription could not start. `errors`: all that the client is told. */
class SubscribeFailed extends Error {
  override readonly name = 'SubscribeFailed';
  readonly errors: readonly GraphQLError[];
  constructor(errors: readonly GraphQLError[]) {
    super('the subscription could not start');
    this.errors = errors;
  }
}

/**
 * Operations over a WebSocket, with the same limits as over HTTP.
 *
 * A client may complete an operation that is still starting, and use its id again. The library knows operations by their ids alone and would mix the two
 * up. So it never hears of an operation again that has been replaced: its promise stays pending.
 */
export class Operations {
  readonly #schema: GraphQLSchema;
  readonly #services: GatewayServices;
  readonly #maskError: ErrorMask;
  readonly #executions: Executions;

  constructor({ schema, services }: { schema: GraphQLSchema; services: GatewayServices }) {
    this.#schema = schema;
    this.#services = services;
    this.#maskError = (error) => withSignInHere(services.maskError(error));
    this.#executions = new Executions({
      maskError: this.#maskError,
      createAnonymousContext: (publicUrl) => createContext(services, null, { address: '', publicUrl }),
    });
  }

  /** Checks an operation before it starts. `running`: operations of the client, with this one. Errors are the answer to the client. */
  prepare(client: Client, id: string, request: GraphqlRequest, running: number): OperationArgs | readonly GraphQLError[] {
    try {
      checkCount(Math.max(running, client.starting.size + 1));
      const { query, operationName, variables } = request;
      const prepared = prepareDocument(this.#schema, query);
      if ('errors' in prepared) return prepared.errors;
      const { document, measures } = prepared;
      const definition = getOperationAST(document, operationName);
      if (!definition) throw badUserInput('The document has no such operation, or several and "operationName" names none.');
      if (definition.operation === 'subscription') checkSize(client.messageBytes, document);
      checkComplexity(measures, operationName, variables);
      for (const other of client.starting) if (other.id === id) other.replaced = true;
      const starting = { client, id, source: query, replaced: false };
      client.starting.add(starting);
      const contextValue = createContext(this.#services, client.session, client.clientInfo);
      return { schema: this.#schema, document, variableValues: declaredIn(definition, variables), operationName, contextValue, starting };
    } catch (error) {
      if (error instanceof GraphQLError) return [error];
      throw error;
    }
  }

  /** The operation ends when the subscription does, and fails with errors that `format` understands. */
  async subscribe(args: OperationArgs): Promise<PendingOperation> {
    let operation: PendingOperation;
    try {
      operation = this.#connect(args, await openStream(args));
    } catch (error) {
      operation = new PendingOperation(() => undefined);
      operation.fail(error instanceof Error ? error : new Error(String(error)));
    }
    if (!isReplaced(args)) return operation;
    await operation.return();
    return never();
  }

  /** A query or a mutation. */
  async execute(args: OperationArgs): Promise<ExecutionResult> {
    const result = await execute(args);
    return isReplaced(args) ? never() : result;
  }

  /** What a client is told of the errors that its operation ended with. */
  formatErrors(errors: readonly GraphQLError[]): GraphQLFormattedError[] {
    return errors.flatMap((error) => {
      // The library wraps what a subscription failed with. Errors of GraphQL itself have a path.
      const cause = error.path === undefined && error.originalError ? error.originalError : error;
      return cause instanceof SubscribeFailed ? cause.errors.map((each) => this.#maskError(each)) : [this.#maskError(cause)];
    });
  }

  /** The answer to a query or a mutation. */
  formatResult({ data, errors }: ExecutionResult): FormattedExecutionResult {
    if (!errors) return { data: data ?? null };
    return { ...(data === undefined ? {} : { data }), errors: errors.map((error) => this.#maskError(error)) };
  }

  #connect(args: OperationArgs, stream: LiveStream<Pushed>): PendingOperation {
    const { client, id, source } = args.starting;
    const { session, clientInfo } = client;
    const operation = new PendingOperation(() => stream.end());
    const group = this.#executions.join({
      args,
      source,
      viewerId: session?.userId ?? null,
      publicUrl: clientInfo.publicUrl,
      newContext: () => createContext(this.#services, session, clientInfo),
    });
    const field = rootFieldOf(args);
    const onPushed = () => this.#services.pushCounts.add(field);
    stream.attach(createSocketSink({ client, id, group, operation, onPushed, maskError: this.#maskError }));
    return operation;
  }
}

/** Over HTTP the answer is a header, which browsers cannot send with a WebSocket. */
function withSignInHere(error: GraphQLFormattedError): GraphQLFormattedError {
  if (error.extensions?.['code'] !== 'UNAUTHENTICATED') return error;
  return { ...error, message: 'Sign in first: send { "authorization": "Bearer TOKEN" } as the payload of connection_init.' };
}

/** @throws RATE_LIMITED */
function checkCount(operations: number): void {
  const max = limits.subscriptionsPerSocketMax;
  if (operations <= max) return;
  const message = `A connection has at most ${max} operations at the same time. Complete one, or open another connection.`;
  throw apiError('RATE_LIMITED', message, { retryAfterMs });
}

/** Message and document stay in memory as long as the subscription. @throws QUERY_TOO_COMPLEX */
function checkSize(messageBytes: number, { tokenCount = 0 }: DocumentNode): void {
  const { subscribeBytesMax, subscribeTokensMax } = limits;
  if (messageBytes > subscribeBytesMax)
    throw apiError('QUERY_TOO_COMPLEX', `A message that subscribes has at most ${subscribeBytesMax} bytes; this one has ${messageBytes}.`);
  if (tokenCount > subscribeTokensMax)
    throw apiError('QUERY_TOO_COMPLEX', `A document that subscribes has at most ${subscribeTokensMax} tokens; this one has ${tokenCount}.`);
}

async function openStream(args: OperationArgs): Promise<LiveStream<Pushed>> {
  const source = await createSourceEventStream(args);
  if (source instanceof LiveStream) return source as LiveStream<Pushed>;
  throw new SubscribeFailed(('errors' in source && source.errors) || [badUserInput('The subscription selects nothing.')]);
}

function isReplaced({ starting }: OperationArgs): boolean {
  starting.client.starting.delete(starting);
  return starting.replaced;
}

/** Nothing holds on to it, so that its waiters are freed too. */
function never(): Promise<never> {
  return new Promise(() => undefined);
}

/** The variables that the operation declares. Others would stay in memory with a subscription. */
function declaredIn({ variableDefinitions }: OperationDefinitionNode, variables: GraphqlRequest['variables']): GraphqlRequest['variables'] {
  const names = (variableDefinitions ?? []).map(({ variable }) => variable.name.value);
  return variables && Object.fromEntries(names.flatMap((name) => (Object.hasOwn(variables, name) ? [[name, variables[name]]] : [])));
}

function rootFieldOf({ document, operationName }: OperationArgs): string {
  const selection = getOperationAST(document, operationName)?.selectionSet.selections[0];
  return selection?.kind === Kind.FIELD ? selection.name.value : 'other';
}
