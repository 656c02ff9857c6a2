import type { RecordedCommit } from '../events/event-log.ts';
import type { EventType } from '../events/event-types.ts';
import type { Logger } from '../platform/logger.ts';
import type { Queryable } from './postgres/database.ts';

/** The schema that a projection writes to: the live one, the shadow that a replay builds, or the one kept for a rollback. */
export type SchemaName = string;
export type ProjectionName = string;

/**
 * Builds a read model from events. Every column must be a deterministic function of the events: no serials, no `now()` and no sums of
 * floats.
 */
export interface Projection {
  readonly name: ProjectionName;
  /** The schema of the live tables. Each version uses its own schema, so that nodes of two versions can run side by side. */
  readonly schema: SchemaName;
  /** The schemas of earlier versions. They are dropped once every node in the cluster runs this version. */
  readonly formerSchemas?: readonly SchemaName[];
  /**
   * The pause after each batch. The default is too short for users to notice. `withoutWaiters` applies while no request is waiting for this
   * projection.
   */
  readonly pauseMs?: { readonly min: number; readonly max: number; readonly withoutWaiters?: number };
  /** Increment this whenever the tables or their meaning change. Tables of a different version are neither compared nor written. */
  readonly version: number;
  /**
   * Set this if a node can serve without the read model. It then affects neither readiness nor the replay of other projections, and only
   * the nodes that run it create its tables. A swap locks only its first table, so slow queries on the others cannot delay it.
   */
  readonly isOptional?: boolean;
  /** Set this if the read model's queries check its progress themselves. A node then stays ready while it is behind or stopped. */
  readonly isAuxiliary?: boolean;
  /** The cost of running it relative to other projections, as a positive integer. Clusters balance their nodes by it. Defaults to 1. */
  readonly weight?: number;
  readonly tables: readonly TableSql[];
  readonly functions?: readonly SqlFunction[];
  /** Applies commits to a schema in log order. Must be idempotent. Replays pass no logger, because they would repeat old messages. */
  write(db: Queryable, schema: SchemaName, commits: readonly RecordedCommit[], logger?: Logger): Promise<void>;
  readonly cleanUp?: CleanUp;
  /** An optional bulk loader for replays, which write to a schema that has no readers yet. Without it, a replay uses `write`. */
  startLoad?(schema: SchemaName): Loader;
}

export const isRequired = ({ isOptional }: Pick<Projection, 'isOptional'>): boolean => !isOptional;

/** Long-running work triggered by an event. It runs in small steps between batches. */
export interface CleanUp {
  readonly trigger: EventType;
  isNeeded(db: Queryable, schema: SchemaName): Promise<boolean>;
  /** Returns false when there was nothing to do. */
  step(db: Queryable, schema: SchemaName): Promise<boolean>;
}

/** The DDL of a table. Prefix each table name with `schema.`, which `inSchema` replaces. */
export interface TableSql {
  readonly name: string;
  readonly create: string;
  readonly indexes: readonly string[];
  /** Turns one of the indexes into the primary key. */
  readonly key: string;
  /** Set this if the bulk loader only inserts into the table. A replay then creates its indexes and key at the end, which is faster. */
  readonly indexedAfterLoad?: boolean;
}

/**
 * A PL/pgSQL function that is stored with a projection's tables and returns rows. It only reads, and sees the snapshot of the statement that
 * calls it. Like any query, it names the tables of the live schema.
 */
export interface SqlFunction {
  readonly name: string;
  /** Their types, separated by commas. */
  readonly parameters: string;
  readonly body: string;
}

/** Converts each commit to rows immediately, so that commits need not be retained during writes. It receives each commit exactly once. */
export interface Loader {
  /** Called in log order. */
  add(commit: RecordedCommit): void;
  /** Returns a function that writes the commits added since the previous call. There is always at least one. */
  take(): WriteRows;
  /**
   * Returns SQL that finishes the load, using the `schema.` prefix. Afterwards, the rows must equal those that `write` would have produced.
   */
  afterLoad(): readonly string[];
}

export type WriteRows = (db: Queryable) => Promise<void>;

/** Returns the complete DDL of a table. */
export function tableSql({ create, indexes, key }: TableSql): string {
  return [create, ...indexes, key].join(';\n');
}
