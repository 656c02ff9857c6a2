import { hash } from 'node:crypto';
import type { DomainEvent, UserEvent } from '../events/event-types.ts';
import type { RegisteredAs } from '../platform/registered.ts';
import type { UserId } from '../events/ids.ts';

// WHO DECIDES, as two pure functions: `decide` says what a command of a user comes to, `evolve` what an event changes for later decisions.
// Both look up what a concern of the application says. A new command is one more entry there.

/** A request to change the state of a user. */
export type Command = RegisteredAs<'command', { readonly type: string }>;

const commonRejections = ['user-not-found', 'command-id-reused'] as const;

/** The decider's no: the user's doing, never an exception. */
export type Rejection = RegisteredAs<'rejection', string> | (typeof commonRejections)[number];

/** What the answer to an accepted command may name, such as the id of something new. */
export type Made = RegisteredAs<'made', object>;

/** What a user's decisions depend on, and nothing else: the fields of all concerns. */
export interface ActorState {
  readonly userId: UserId;
}

/** The format of each command: see `CommandEntry.format`. */
export type CommandFormats = Readonly<Record<string, number>>;

export interface Decider<State extends ActorState = ActorState> {
  initial(userId: UserId): State;
  decide(command: Command, state: State): Decision<Rejection>;
  /** The state after the event. It is the same object: the state that is handed in is used up, since copying it would cost more than all the rest. */
  evolve(state: State, event: UserEvent): State;
  /** By the type of the command. */
  readonly entries: ReadonlyMap<string, AnyEntry>;
  readonly formats: CommandFormats;
  readonly rejections: readonly Rejection[];
}

/** One part of what users can do. */
export interface Concern<State> {
  /** Its fields of the state. One that is undefined at first is an `IdSet`, made with its first id. Any other is JSON. */
  readonly initial: Partial<State>;
  readonly commands: readonly AnyEntry[];
  readonly rejections: readonly Rejection[];
  readonly changes: Changes<State>;
  /** For its own commands, in place of the one that all share. */
  readonly refusalOf?: RefusalOf<State>;
}

/** Why nothing is decided for a user, asked before each command. */
type RefusalOf<State> = (command: Command, state: State) => Rejection | undefined;

type AnyEntry = CommandEntry<Command, unknown, Rejection>;

export function deciderOf<State extends ActorState>(concerns: readonly Concern<State>[], refusalOf?: RefusalOf<State>): Decider<State> {
  const entries = new Map(concerns.flatMap(({ commands }) => commands.map((entry) => [entry.type, entry] as const)));
  const refusals = new Map(
    concerns.flatMap((concern) => concern.commands.map(({ type }) => [type, concern.refusalOf ?? refusalOf] as const)),
  );
  // Several concerns may hear of one event.
  const changes = new Map<string, ((state: State, event: never) => void)[]>();
  for (const [type, change] of concerns.flatMap((concern) => Object.entries(concern.changes))) {
    changes.set(type, [...(changes.get(type) ?? []), change]);
  }
  // Copied at once: an object that gets so many properties one by one becomes a dictionary, which takes 1.5 kB.
  const atFirst = Object.fromEntries([['userId', undefined], ...concerns.flatMap(({ initial }) => Object.entries(initial))]) as State;
  return {
    initial: (userId) => ({ ...atFirst, userId }),
    decide(command, state) {
      const refusal = refusals.get(command.type)?.(command, state);
      return refusal === undefined ? entries.get(command.type)!.decide(command, state) : reject(refusal);
    },
    evolve(state, event) {
      for (const change of changes.get(event.type) ?? []) change(state, event as never);
      return state;
    },
    entries,
    formats: Object.fromEntries([...entries].map(([type, { format }]) => [type, format])),
    rejections: [...concerns.flatMap(({ rejections }) => rejections), ...commonRejections],
  };
}

export function entryOf(command: Command, { entries }: Decider): AnyEntry {
  return entries.get(command.type)!;
}

/** A rejection, or the events to record (none if the command changes nothing). */
export type Decision<Reason extends string> =
  | { readonly accepted: true; readonly events: readonly UserEvent[] }
  | { readonly accepted: false; readonly rejection: Reason };

/**
 * All that the system must know of a command, in one entry. A new command needs no other place in the actors: it is sent, checked, decided and
 * recognised by what stands here.
 */
export interface CommandEntry<Handled extends { readonly type: string }, State, Reason extends string> {
  readonly type: Handled['type'];
  /**
   * The first format of messages (`messages.ts`) whose readers know the command. A new command takes the newest released format plus one:
   * it is refused as `upgrade-in-progress` until every node reads that, while all others go on.
   */
  readonly format: number;
  /** For a command that has grown: the format of one that says what readers of `format` would not see. */
  newerFormat?(command: Handled): number | undefined;
  /** The command as another node sent it, made again of checked parts; undefined when a part is missing or malformed. */
  parse(body: Readonly<Record<string, unknown>>): Handled | undefined;
  /**
   * What the user wants, to recognise a command that is sent again. Its hash is stored, so it never changes. Without secrets (a password hash),
   * what the sender makes up for each try (a new id), and what was looked up on the way.
   */
  fingerprintFields(command: Handled): readonly unknown[];
  /**
   * What it is about; undefined for all of the user. Commands about different things never change what is decided on each other, in any
   * order: so they can be decided on the same state.
   */
  conflictKey(command: Handled): string | undefined;
  /** Pure. Facts about other users were looked up by the gateway, and travel inside the command. */
  decide(command: Handled, state: State): Decision<Reason>;
  /** What its answer names. `recorded`: for a command that comes again, the events of the first time. */
  made?(command: Handled, recorded: readonly DomainEvent[]): Made;
  /** For a command that only one user can have: sent to another one, it is malformed. `namespace`: that of the log. */
  ownerOf?(command: Handled, namespace: string): UserId;
}

/** What an event changes in the state. An event that no decision depends on has no entry. */
export type Changes<State> = {
  readonly [Type in UserEvent['type']]?: (state: State, event: Extract<UserEvent, { readonly type: Type }>) => void;
};

const nothingToRecord = { accepted: true, events: [] } as const;

export function accept(...events: UserEvent[]): Decision<never> {
  return events.length === 0 ? nothingToRecord : { accepted: true, events };
}

export function reject<Reason extends string>(rejection: Reason): Decision<Reason> {
  return { accepted: false, rejection };
}

/** Says whether two commands want the same: 66 bits of SHA-256 as 11 characters of base64url. */
export function fingerprintOf(command: Command, decider: Decider): string {
  const fingerprintFields = [command.type, ...entryOf(command, decider).fingerprintFields(command)];
  return hash('sha256', JSON.stringify(fingerprintFields), 'base64url').slice(0, 11);
}

// Parts of commands as they come from another node, or from a user.

/** NUL and halves of surrogate pairs have no place in UTF-8 text or in PostgreSQL: once in an event, they would stop every projection. */
const unstorable = /[\0\p{Surrogate}]/u;

/** Can a text that a user wrote be stored? Ask before sending a command: actors refuse such texts as malformed. */
export function isStorable(text: string): boolean {
  return !unstorable.test(text);
}

export function storableText(text: string): string | undefined {
  return isStorable(text) ? text : undefined;
}

export function parsed<T>(value: unknown, parse: (text: string) => T | undefined): T | undefined {
  return typeof value === 'string' ? parse(value) : undefined;
}
