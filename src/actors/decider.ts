import { hash } from 'node:crypto';
import type { DomainEvent, UserEvent } from '../events/event-types.ts';
import type { RegisteredAs } from '../platform/registered.ts';
import type { UserId } from '../events/ids.ts';
import { createParser, type Fields, type Typed } from '../events/fields.ts';

export { isStorable, parseString, storableText } from '../events/fields.ts';

// The decider holds the business rules of the write side. It consists of two deterministic functions that do no I/O:
//
//   decide(command, state)  returns the events to append, or a rejection
//   evolve(state, event)    applies an event to the state that later decisions depend on
//
// The engine has no rules of its own. An application supplies them as a list of concerns, each with its own commands, state fields and
// event handlers, and `createDecider` combines them. To add a command, list the result of `defineCommand` in a concern.

/**
 * A request to change the state of a user. `RegisteredAs` yields the type that the application has registered under this key, so the engine
 * does not have to import the application.
 */
export type Command = RegisteredAs<'command', { readonly type: string }>;

const commonRejections = ['user-not-found', 'command-id-reused'] as const;

/** The reason why a command was not accepted. A rejection is an expected outcome, so it is returned rather than thrown. */
export type Rejection = RegisteredAs<'rejection', string> | (typeof commonRejections)[number];

/** Extra fields in the reply to an accepted command, such as the id of a newly created entity. */
export type ReplyFields = RegisteredAs<'replyFields', object>;

/** The state that one user's commands are decided on. Each concern adds the fields that its decisions need. */
export interface ActorState {
  readonly userId: UserId;
}

/** The message format that each command type requires. See `CommandDefinition.format`. */
export type CommandFormats = Readonly<Record<string, number>>;

export interface Decider<State extends ActorState = ActorState> {
  initial(userId: UserId): State;
  decide(command: Command, state: State): Decision<Rejection>;
  /**
   * Applies an event and returns the state. It mutates `state` in place, because a copy would cost more than all the other work. Callers
   * must not rely on the previous state afterwards.
   */
  evolve(state: State, event: UserEvent): State;
  /** Keyed by command type. */
  readonly definitions: ReadonlyMap<string, AnyCommandDefinition>;
  readonly formats: CommandFormats;
  readonly rejections: readonly Rejection[];
}

/** A group of related commands, together with the state that they need. */
export interface Concern<State> {
  /**
   * Initial values of this concern's state fields. A field that starts as undefined is a lazily created `IdSet`. All others must be
   * JSON-serializable.
   */
  readonly initial: Partial<State>;
  readonly commands: readonly AnyCommandDefinition[];
  readonly rejections: readonly Rejection[];
  readonly handlers: EventHandlers<State>;
  /** Replaces the decider's default guard for this concern's commands. */
  readonly guard?: Guard<State>;
}

/** A precondition that is checked before each command. If it returns a rejection, the command's `decide` is not called. */
type Guard<State> = (command: Command, state: State) => Rejection | undefined;

type AnyCommandDefinition = CommandDefinition<Command, unknown, Rejection>;

export function createDecider<State extends ActorState>(concerns: readonly Concern<State>[], defaultGuard?: Guard<State>): Decider<State> {
  const definitions = new Map(concerns.flatMap(({ commands }) => commands.map((definition) => [definition.type, definition] as const)));
  const guards = new Map(concerns.flatMap((concern) => concern.commands.map(({ type }) => [type, concern.guard ?? defaultGuard] as const)));
  // Several concerns may handle the same event.
  const handlers = new Map<string, ((state: State, event: never) => void)[]>();
  for (const [type, handler] of concerns.flatMap((concern) => Object.entries(concern.handlers))) {
    handlers.set(type, [...(handlers.get(type) ?? []), handler]);
  }
  // Each state is cloned from this template. If the properties were added one by one, V8 would store the object as a dictionary, which
  // takes 1.5 kB.
  const template = Object.fromEntries([['userId', undefined], ...concerns.flatMap(({ initial }) => Object.entries(initial))]) as State;
  return {
    initial: (userId) => ({ ...template, userId }),
    decide(command, state) {
      const rejection = guards.get(command.type)?.(command, state);
      return rejection === undefined ? definitions.get(command.type)!.decide(command, state) : reject(rejection);
    },
    evolve(state, event) {
      for (const handler of handlers.get(event.type) ?? []) handler(state, event as never);
      return state;
    },
    definitions,
    formats: Object.fromEntries([...definitions].map(([type, { format }]) => [type, format])),
    rejections: [...concerns.flatMap(({ rejections }) => rejections), ...commonRejections],
  };
}

export function definitionOf(command: Command, { definitions }: Decider): AnyCommandDefinition {
  return definitions.get(command.type)!;
}

/** Either a rejection or the events to append. A command that changes nothing is accepted with no events. */
export type Decision<Reason extends string> =
  | { readonly accepted: true; readonly events: readonly UserEvent[] }
  | { readonly accepted: false; readonly rejection: Reason };

/** The complete definition of a command type: how it is parsed, deduplicated, batched and decided. */
export interface CommandDefinition<Handled extends { readonly type: string }, State, Reason extends string> {
  readonly type: Handled['type'];
  /**
   * The oldest message format (see `messages.ts`) that supports this command. For a new command, use the latest released format plus one.
   * During a rolling upgrade, the command fails with `upgrade-in-progress` until every node supports its format. Other commands keep
   * working.
   */
  readonly format: number;
  /**
   * Returns the format that this particular command requires if it uses fields that were added after `format`, which older nodes would
   * ignore.
   */
  requiredFormat?(command: Handled): number | undefined;
  /**
   * Validates a command received from another node, and rebuilds it from the valid fields. Returns undefined if a field is missing or
   * malformed.
   */
  parse(body: Readonly<Record<string, unknown>>): Handled | undefined;
  /**
   * The fields that express the user's intent, used to distinguish a retry from a reused command id. Their hash is stored in the log, so
   * never change this list for an existing command.
   * Leave out secrets (such as a password hash), values that the sender generates for each attempt (such as a new id), and facts that the
   * gateway looked up.
   */
  fingerprintFields(command: Handled): readonly unknown[];
  /** Another command with the same fingerprint fields, if a use case chooses between the two. A retry may then arrive as either. */
  readonly fingerprintType?: string;
  /** If this command substitutes for another, returns the other's type and fingerprint fields, which replace its own. */
  standsFor?(command: Handled): readonly unknown[];
  /**
   * Identifies the entity that the command affects, or returns undefined if it may affect any of the user's state.
   * Commands with different keys must not influence each other's decisions in either order, so that a batch can decide them on the same
   * state.
   */
  conflictKey(command: Handled): string | undefined;
  /** Must be pure. The gateway looks up any facts about other users and includes them in the command. */
  decide(command: Handled, state: State): Decision<Reason>;
  /** Returns the extra fields of the reply. For a retried command, `recorded` contains the events of the original execution. */
  replyFields?(command: Handled, recorded: readonly DomainEvent[]): ReplyFields;
  /** Returns the only user for whom this command is valid, given the log's namespace. Sent to any other user, the command is malformed. */
  ownerOf?(command: Handled, namespace: string): UserId;
}

/** What `defineCommand` needs to know besides the type and the fields. */
interface CommandDeclaration<Handled extends { readonly type: string }> extends Omit<
  CommandDefinition<Handled, never, never>,
  'type' | 'parse' | 'fingerprintFields' | 'conflictKey' | 'decide'
> {
  /** A condition that involves several fields. A command that fails it is malformed. */
  isValid?(command: Handled): boolean;
  /** The names of the fields that express the user's intent, or a function that returns their values. See `fingerprintFields`. */
  readonly fingerprint: readonly Exclude<keyof Handled, 'type'>[] | ((command: Handled) => readonly unknown[]);
  /** See `CommandDefinition.conflictKey`. Without it, the command conflicts with every other one, which is always safe. */
  readonly conflictKey?: (command: Handled) => string | undefined;
}

/**
 * Defines a command whose type and parser follow from its fields. Annotate the second parameter of `decide` with the state that it needs.
 * A command whose fields cannot be parsed one by one is written as a `CommandDefinition` instead.
 */
export function defineCommand<const Type extends string, Declared extends Fields, State, Reason extends string = never>(
  type: Type,
  declaration: NoInfer<CommandDeclaration<Typed<Type, Declared>>> & {
    readonly fields: Declared;
    readonly decide: (command: NoInfer<Typed<Type, Declared>>, state: State) => Decision<Reason>;
  },
): NoInfer<CommandDefinition<Typed<Type, Declared>, State, Reason>> {
  type Handled = Typed<Type, Declared>;
  const { fields, isValid, fingerprint, conflictKey = () => undefined, ...rest } = declaration;
  const parseFields = createParser(type, fields);
  return {
    ...rest,
    type,
    parse(body) {
      const command = parseFields(body);
      return command && (isValid?.(command) ?? true) ? command : undefined;
    },
    fingerprintFields: typeof fingerprint === 'function' ? fingerprint : (command) => fingerprint.map((name) => command[name]),
    conflictKey,
  } as CommandDefinition<Handled, State, Reason>;
}

/** The command that a definition handles. */
export type CommandOf<Definition extends { parse(body: never): unknown }> = NonNullable<ReturnType<Definition['parse']>>;

/** Handlers that apply events to the state, by event type. An event that no decision depends on needs no handler. */
export type EventHandlers<State> = {
  readonly [Type in UserEvent['type']]?: (state: State, event: Extract<UserEvent, { readonly type: Type }>) => void;
};

const noChange = { accepted: true, events: [] } as const;

export function accept(...events: UserEvent[]): Decision<never> {
  return events.length === 0 ? noChange : { accepted: true, events };
}

export function reject<Reason extends string>(rejection: Reason): Decision<Reason> {
  return { accepted: false, rejection };
}

/** Hashes the intent of a command. The result is the first 66 bits of a SHA-256 hash, as 11 base64url characters. */
export function fingerprintOf(command: Command, decider: Decider): string {
  const definition = definitionOf(command, decider);
  const fingerprintFields = definition.standsFor?.(command) ?? [
    definition.fingerprintType ?? command.type,
    ...definition.fingerprintFields(command),
  ];
  return hash('sha256', JSON.stringify(fingerprintFields), 'base64url').slice(0, 11);
}
