import type { UndoRule, UndoRuleChoice } from './undo-rule.ts';

/**
 * What it means that `starling repair --give-up` loses an event. Unlike a recovery, a repair cannot read the event, and has only the rows
 * that it left in the tables.
 *
 * - `harmless`: nobody is more exposed than before, or another event of the same commit has the rule.
 * - `precaution`: it may have restricted something, so the repair suspends its account, or closes its setting.
 * - `Recreation`: the repair appends the event again.
 */
export type LossRule = 'harmless' | 'precaution' | Recreation;

/** Finds lost events in the difference between two schemas: `live`, which applied them, and `rebuilt`, which did not. */
export interface Recreation {
  /**
   * Each query selects the `owner` of the stream, or else its name as `stream`, and the event's fields. Null fields are omitted.
   * There is none if the query of another event makes up for the loss.
   */
  readonly recreate: readonly string[];
  /** Fields whose null is a value. */
  readonly nullable?: readonly string[];
  /** Computes the fields that SQL cannot. */
  complete?(this: void, row: Row): Row;
  /** If the tables cannot be compared, the repair takes a precaution, unless this is set. */
  readonly otherwise?: 'harmless';
}

export type Row = Readonly<Record<string, unknown>>;

/** Every event of the network declares this beside its fields. `ifLost` defaults to `harmless` only if undoing the event is harmless. */
export type Undoable =
  | { readonly ifUndone: 'harmless'; readonly ifLost?: LossRule }
  | { readonly ifUndone: UndoRule | UndoRuleChoice; readonly ifLost: LossRule };

const difference =
  (one: string, other: string) =>
  (table: string, columns: string, where = 'true'): string =>
    `select ${columns} from ${one}.${table} where ${where} except select ${columns} from ${other}.${table} where ${where}`;

/** Selects the rows that a lost event added or changed. */
export const addedRows = difference('live', 'rebuilt');

/** Selects the rows that a lost event removed, or as they were before it changed them. */
export const removedRows = difference('rebuilt', 'live');
