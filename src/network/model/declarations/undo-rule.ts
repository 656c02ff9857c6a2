import type { UserId } from '../../../events/ids.ts';
import { isChannelId } from '../values/channel.ts';

/**
 * What it means that `starling recover` undoes an event.
 *
 * - `harmless`: something that was added is missing, and nobody is more exposed than before.
 * - `CarryOver`: the copy would publish or open something by itself, so the recovery appends events that prevent it.
 * - `Restriction`: someone would regain access, so the recovery appends events that prevent it, unless the operator objects.
 * - `Withdrawal`: something that was deleted, replaced or revoked would return, so the recovery repeats the event, unless the operator objects.
 */
export type UndoRule = 'harmless' | CarryOver | Restriction | Withdrawal;

/** The events of a stream whose rules have the same `carryOver` are decided together. */
interface Carrying {
  /** Set if a commit cannot hold the usual number of these events. */
  readonly eventsPerCommit?: number;
  /** Returns the events to append. `kept` is the whole stream as the copy has it. */
  carryOver(undone: readonly AnyEvent[], kept: readonly AnyEvent[], others: OtherStreams): readonly AnyEvent[];
}

export interface CarryOver extends Carrying {
  /** Completes the sentence "Kept from after the point: …". */
  readonly keeps: string;
}

export interface Restriction extends Carrying, Objectionable {}

/** Repeated events keep their order and their commits, so they need nothing that the original did not need. */
export interface Withdrawal extends Objectionable {
  /** Set if it stays even when an import or a migration wrote it. Otherwise, it is undone with the rest of that. */
  readonly outlastsImport?: true;
  /** Runs once for each stream and `repeat`. The result gets each event in turn, and returns what to append in its place. */
  repeat(history: History): (event: AnyEvent) => readonly AnyEvent[];
}

export interface History extends OtherStreams {
  /** The whole stream up to the point, and after it. */
  readonly kept: readonly AnyEvent[];
  readonly later: readonly AnyEvent[];
}

/** The command lists these, so that the operator can object. */
export interface Objectionable {
  /** Returns undefined for an appended event that only accompanies another. */
  describe(event: AnyEvent, isChannel: boolean): RestrictionLabel | undefined;
  /** The channel that imposed it on the owner of the stream, if any. It is listed there, and the operator can object to either. */
  imposedBy?(event: AnyEvent): UserId | undefined;
}

export interface RestrictionLabel {
  /** For a user's own restriction, it must take a plural "s". */
  readonly noun: string;
  /** The user who is shut out. */
  readonly userId?: UserId;
}

/** What a rule may know beyond its own stream. */
export interface OtherStreams {
  /** Whether the copy has this account. Someone else could register the handle of one that it lacks, and get the same id. */
  hasAccount(userId: UserId): boolean;
  /** Whether this post or direct message was written after the point. */
  isLost(postId: unknown): boolean;
  /** The members that a group has in the copy, if this message permanently ended one of their memberships. */
  membersBefore(messageId: string): ReadonlySet<UserId> | undefined;
}

/** An event's definition cannot name the type of all events, which is derived from it. */
export type AnyEvent = { readonly type: string } & Readonly<Record<string, unknown>>;

/** `owner` is the user or channel in whose stream the event is. */
export type UndoRuleChoice = (event: AnyEvent, owner: UserId | undefined) => UndoRule;

/** For an event of accounts that channels reuse. */
export function inChannel(rule: UndoRule, otherwise: UndoRule): UndoRuleChoice {
  return (_, owner) => (owner !== undefined && isChannelId(owner) ? rule : otherwise);
}

/** Gets undefined while a setting has its default. */
type Strictness = (event: AnyEvent | undefined) => number;

/** For a setting whose last event holds its value. */
export function keepStricter(keeps: string, strictness: Strictness): CarryOver {
  return { keeps, carryOver: (undone, kept) => (strictness(undone.at(-1)) > strictness(kept.at(-1)) ? undone.slice(-1) : []) };
}

interface Setting {
  /** The events that change it. */
  readonly types: readonly string[];
  /** The field that tells apart several such settings in one stream. */
  readonly per?: string;
  readonly strictness: Strictness;
}

/** Returns the last change of each setting that ended up stricter than the copy has it. */
export function findStricter({ types, per, strictness }: Setting, undone: readonly AnyEvent[], kept: readonly AnyEvent[]): AnyEvent[] {
  const lastOf = (events: readonly AnyEvent[]) =>
    new Map(events.filter(({ type }) => types.includes(type)).map((event) => [per && event[per], event]));
  const before = lastOf(kept);
  return [...lastOf(undone)].filter(([key, event]) => strictness(event) > strictness(before.get(key))).map(([, event]) => event);
}

/** For a setting in the stream of a user or a channel. */
export function keepRestriction(noun: string, setting: Setting): Restriction {
  return { describe: () => ({ noun }), carryOver: (undone, kept) => findStricter(setting, undone, kept) };
}

/** A setting that one event turns on and another turns off. It is off by default. */
export function switchedBy(on: string, off: string): Setting {
  return { types: [on, off], strictness: (event) => Number(event?.type === on) };
}
