import { execute } from 'graphql';
import type { ExecutionArgs, ExecutionResult } from 'graphql';
import type { GatewayContext } from '../context.ts';
import type { ErrorMask } from '../error-mask.ts';
import type { ExecutionGroup } from './socket-sink.ts';
import { NextMessage } from './socket-sink.ts';
import type { UserId } from '../../events/ids.ts';
import { traitsOf } from './document-traits.ts';
import type { Pushed } from '../live/live-stream.ts';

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
