import type { RecordedCommit } from '../events/event-log.ts';
import type { EventType } from '../events/event-types.ts';
import type { Session } from './postgres/database.ts';

/** The schema that a projection writes to: the live one, the shadow that a replay builds, or the one kept for a roll-back. */
export type SchemaName = string;
export type ProjectionName = string;

/** Turns events into rows. Every column derives from events alone: no serials, no `now()`, no sums of floats. */
export interface Projection {
  readonly name: ProjectionName;
  /** Where its live rows are. Tables of another version get another schema: so nodes of two versions work side by side, each with its own rows. */
  readonly schema: SchemaName;
  /** Those of earlier versions. They go once every node of the cluster has this one. */
  readonly formerSchemas?: readonly SchemaName[];
  /** How long it rests after a batch. By default so shortly that people notice no delay. `unawaited`: while no request waits for it. */
  readonly restMs?: { readonly min: number; readonly max: number; readonly unawaited?: number };
  /** Rises with every change of tables or of their meaning: rows of another version are not compared, and not written to. */
  readonly version: number;
  readonly tables: readonly TableSql[];
  /** Applies commits to a schema, in log order. Applying a commit twice changes nothing. */
  write(session: Session, schema: SchemaName, commits: readonly RecordedCommit[]): Promise<void>;
  readonly cleanUp?: CleanUp;
  /** A faster way for a replay, whose new schema nobody reads yet. Without it a replay uses `write`. */
  startLoad?(schema: SchemaName): Loader;
}

/** What an event leaves to do that may take long. It is done in steps, between the batches of the log. */
export interface CleanUp {
  readonly after: EventType;
  isNeeded(session: Session, schema: SchemaName): Promise<boolean>;
  /** Returns false when there was nothing to do. */
  step(session: Session, schema: SchemaName): Promise<boolean>;
}

/** Statements in which `schema.` stands before the name of each table: see `inSchema`. */
export interface TableSql {
  readonly name: string;
  readonly create: string;
  readonly indexes: readonly string[];
  /** Makes the primary key of one of the indexes. */
  readonly key: string;
  /** `startLoad` only adds rows here: then a replay is faster when it makes indexes and key at the end. */
  readonly indexedAfterLoad?: boolean;
}

/** Makes rows of commits as they come, so that no commit is kept while earlier ones are being written. Each commit comes once. */
export interface Loader {
  /** In the order of the log. */
  add(commit: RecordedCommit): void;
  /** For what was added since the last call, at least one commit. */
  take(): WriteRows;
  /** SQL that ends the load, with `schema.` as above: afterwards the rows are those that `write` would have made. */
  afterLoad(): readonly string[];
}

export type WriteRows = (session: Session) => Promise<void>;

/** All that makes a table. */
export function tableSql({ create, indexes, key }: TableSql): string {
  return [create, ...indexes, key].join(';\n');
}
