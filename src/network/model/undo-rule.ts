/**
 * What it means that `starling recover` undoes an event.
 *
 * - `harmless`: something that was added is missing, and nobody is more exposed than before.
 * - `warn`: a protection is gone, or something that was taken back returns. The command counts these events under that noun.
 * - `CarryOver`: the copy would publish or open something by itself, so the recovery appends events that prevent it.
 */
export type UndoRule = 'harmless' | { readonly warn: string } | CarryOver;

/** The events of a stream that have the same rule object are decided together. */
export interface CarryOver {
  /** Completes the sentence "Kept from after the point: …". */
  readonly keeps: string;
  /** Set if a commit cannot hold the usual number of these events. */
  readonly eventsPerCommit?: number;
  /** Returns the events to append. `kept` is the whole stream as the copy has it. */
  carryOver(undone: readonly AnyEvent[], kept: readonly AnyEvent[]): readonly AnyEvent[];
}

/** An event's definition cannot name the type of all events, which is derived from it. */
export type AnyEvent = { readonly type: string } & Readonly<Record<string, unknown>>;

/** Every event of the network declares this beside its fields. */
export interface Undoable {
  readonly ifUndone: UndoRule;
}

/** For a setting whose last event holds its value. `strictness` gets undefined while the setting has its default. */
export function keepStricter(keeps: string, strictness: (event: AnyEvent | undefined) => number): CarryOver {
  return { keeps, carryOver: (undone, kept) => (strictness(undone.at(-1)) > strictness(kept.at(-1)) ? undone.slice(-1) : []) };
}
