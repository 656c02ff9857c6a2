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
import type { GatewayContext, GatewayServices } from '../context.ts';
import type { ErrorMask } from '../error-mask.ts';
import { apiError, badUserInput, retryAfterMs } from '../errors.ts';
import { checkComplexity, prepareDocument } from '../graphql/documents.ts';
import type { GraphqlRequest } from '../graphql/documents.ts';
import { LiveStream } from '../live/live-stream.ts';
import type { Client, ExecutionGroup, Starting } from './client.ts';
import { PendingOperation } from './pending-operation.ts';
import { NextMessage, createSocketSink } from './client.ts';
import type { UserId } from '../../events/ids.ts';
import { traitsOf } from './document-traits.ts';
import type { Pushed } from '../live/live-stream.ts';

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

// Subscribers whose messages cannot differ form a group. Each item is executed and serialised once for all of them.
//
// A group has the same document and variables, and finds this site at the same address. If a field depends on the viewer, it has the same viewer too. Otherwise nobody is signed in where it
// executes: should a field depend on the viewer by mistake, it cannot show one viewer's answer to another.

export interface Subscriber {
  readonly args: ExecutionArgs;
  /** The document as the client sent it. */
  readonly source: string;
  readonly viewerId: UserId | null;
  /** Of this site, as the subscriber knows it. */
  readonly publicUrl: string;
  /** For each execution, so that no row stays in memory. */
  readonly newContext: () => GatewayContext;
}

export class Executions {
  readonly #maskError: ErrorMask;
  readonly #createAnonymousContext: (publicUrl: string) => GatewayContext;
  readonly #groups = new Map<string, Group>();

  constructor(options: { maskError: ErrorMask; createAnonymousContext: (publicUrl: string) => GatewayContext }) {
    this.#maskError = options.maskError;
    this.#createAnonymousContext = options.createAnonymousContext;
  }

  /** How many groups there are. */
  get size(): number {
    return this.#groups.size;
  }

  join({ args, source, viewerId, publicUrl, newContext }: Subscriber): ExecutionGroup {
    const traits = traitsOf(args.schema, args.document);
    const variables = traits.variables.map((name) => args.variableValues?.[name] ?? null);
    const key = JSON.stringify([traits.viewerDependent && viewerId, publicUrl, args.operationName ?? null, variables, source]);
    let group = this.#groups.get(key);
    if (group === undefined) {
      const contextOf = traits.viewerDependent ? newContext : () => this.#createAnonymousContext(publicUrl);
      group = new Group((item) => this.#execute({ ...args, rootValue: item, contextValue: contextOf() }));
      this.#groups.set(key, group);
    }
    return this.#placeIn(group, key);
  }

  #placeIn(group: Group, key: string): ExecutionGroup {
    group.members += 1;
    let left = false;
    return {
      messageOf: (item) => group.messageOf(item),
      leave: () => {
        if (left) return;
        left = true;
        group.members -= 1;
        if (group.members === 0) this.#groups.delete(key);
      },
    };
  }

  #execute(args: ExecutionArgs): NextMessage | Promise<NextMessage> {
    const result = execute(args);
    return 'then' in result ? result.then((late) => this.#serialise(late)) : this.#serialise(result);
  }

  /** @throws an error that left nothing of the entry. It ends the subscription, so that the client can resume from its last cursor. */
  #serialise({ data, errors }: ExecutionResult): NextMessage {
    if (errors && !data) throw errors[0]!;
    return new NextMessage(JSON.stringify(errors ? { data, errors: errors.map((error) => this.#maskError(error)) } : { data }));
  }
}

type Message = NextMessage | Promise<NextMessage>;

class Group {
  members = 0;
  readonly #makeMessage: (item: Pushed) => Message;
  readonly #messages = new WeakMap<Pushed, Message>();
  /** Apart from the others, since almost always it is the one that is asked for. */
  #last: { readonly item: Pushed; readonly message: Message } | undefined;

  constructor(makeMessage: (item: Pushed) => Message) {
    this.#makeMessage = makeMessage;
  }

  messageOf(item: Pushed): Message {
    if (this.members === 1) return this.#makeMessage(item);
    if (item === this.#last?.item) return this.#last.message;
    let message = this.#messages.get(item);
    if (message === undefined) this.#messages.set(item, (message = this.#makeMessage(item)));
    this.#last = { item, message };
    return message;
  }
}
