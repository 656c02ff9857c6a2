import { execute, type ExecutionArgs, type ExecutionResult } from 'graphql';
import type { GatewayContext } from '../context.ts';
import type { ErrorMask } from '../error-mask.ts';
import { NextMessage, type ExecutionGroup } from './socket-sink.ts';
import type { UserId } from '../../events/ids.ts';
import { getDocumentTraits } from './document-traits.ts';
import type { LiveItem } from '../live/live-stream.ts';

// Subscribers who would receive identical messages form a group, and each event is executed and serialized once per group.
//
// A group shares a document, variables and public URL, and also a viewer if any field depends on it. Other groups execute anonymously, so a
// field that is viewer-dependent by mistake cannot leak one user's data to another.

export interface Subscriber {
  readonly args: ExecutionArgs;
  /** The document as the client sent it. */
  readonly source: string;
  /** Set if the client asked for resume tokens. */
  readonly resumeTokenOf?: ((item: LiveItem) => string | null) | undefined;
  readonly viewerId: UserId | null;
  readonly hasServerKey?: boolean;
  /** The site's base URL for this subscriber. */
  readonly publicUrl: string;
  /** Each execution gets a new context, so that loaded rows are not retained. */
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

  /** The number of groups. */
  get size(): number {
    return this.#groups.size;
  }

  join({ args, source, resumeTokenOf, viewerId, hasServerKey, publicUrl, newContext }: Subscriber): ExecutionGroup {
    const traits = getDocumentTraits(args.schema, args.document);
    const variables = traits.variables.map((name) => args.variableValues?.[name] ?? null);
    const key = JSON.stringify([
      traits.viewerDependent && [viewerId, hasServerKey],
      publicUrl,
      args.operationName ?? null,
      variables,
      !resumeTokenOf,
      source,
    ]);
    let group = this.#groups.get(key);
    if (group === undefined) {
      const createContext = traits.viewerDependent ? newContext : () => this.#createAnonymousContext(publicUrl);
      group = new Group((item) =>
        this.#execute({ ...args, rootValue: item, contextValue: createContext() }, resumeTokenOf && { resumeToken: resumeTokenOf(item) }),
      );
      this.#groups.set(key, group);
    }
    return this.#addMember(group, key);
  }

  #addMember(group: Group, key: string): ExecutionGroup {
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

  #execute(args: ExecutionArgs, extensions: object | undefined): NextMessage | Promise<NextMessage> {
    const result = execute(args);
    return 'then' in result ? result.then((resolved) => this.#serialize(resolved, extensions)) : this.#serialize(result, extensions);
  }

  /** @throws if an error nulled the whole result. That ends the subscription, so the client can resume from its last cursor. */
  #serialize({ data, errors }: ExecutionResult, extensions: object | undefined): NextMessage {
    if (errors && !data) throw errors[0]!;
    return new NextMessage(JSON.stringify({ data, errors: errors?.map((error) => this.#maskError(error)), extensions }));
  }
}

type Message = NextMessage | Promise<NextMessage>;

class Group {
  members = 0;
  readonly #createMessage: (item: LiveItem) => Message;
  readonly #messages = new WeakMap<LiveItem, Message>();
  /** Fast path: almost every lookup is for the most recent item. */
  #last: { readonly item: LiveItem; readonly message: Message } | undefined;

  constructor(createMessage: (item: LiveItem) => Message) {
    this.#createMessage = createMessage;
  }

  messageOf(item: LiveItem): Message {
    if (this.members === 1) return this.#createMessage(item);
    if (item === this.#last?.item) return this.#last.message;
    let message = this.#messages.get(item);
    if (message === undefined) this.#messages.set(item, (message = this.#createMessage(item)));
    this.#last = { item, message };
    return message;
  }
}
