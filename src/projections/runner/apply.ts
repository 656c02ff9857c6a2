import type { RecordedCommit } from '../../events/event-log.ts';
import type { Logger } from '../../platform/logger.ts';
import { advanceCheckpoint, rethrowFenceError, FenceLost } from './checkpoints.ts';
import { DatabaseUnavailable, runAll, type Database, type Queryable } from '../postgres/database.ts';
import { packEventPosition } from '../../events/position.ts';
import type { Projection, SchemaName, WriteRows } from '../projection.ts';

/** An event could not be applied. All earlier commits have been applied. */
export class CannotApply extends Error {
  readonly code = 'CANNOT_APPLY';
  override readonly name = 'CannotApply';
}

/** A writer's claim on a schema: its fencing token (`epoch`) and its current checkpoint (`place`). */
export interface SchemaWriter {
  readonly schema: SchemaName;
  readonly epoch: string;
  place: string | null;
}

/**
 * @throws {CannotApply}
 * @throws {FenceLost}
 * @throws {DatabaseUnavailable}
 */
export function applyCommits(
  database: Database,
  projection: Projection,
  writer: SchemaWriter,
  commits: readonly RecordedCommit[],
  logger?: Logger,
): Promise<void> {
  return applyOrBisect(database, writer, commits, (subset) => (db) => projection.write(db, writer.schema, subset, logger));
}

/** The planner's row estimate for an array parameter. Generic plans suit batches up to this size. */
const smallBatchEvents = 10;

/** Writes the rows of all commits up to `last`, in one transaction with the checkpoint. */
export async function writeUpTo(
  database: Database,
  writer: SchemaWriter,
  last: RecordedCommit,
  write: WriteRows,
  isSmall = false,
): Promise<void> {
  const to = String(packEventPosition(last.commit, last.events.length - 1));
  await inFencedTransaction(database, writer, to, isSmall, write);
  writer.place = to;
}

/**
 * Returns false when nothing is left to clean up.
 * @throws {FenceLost}
 * @throws {DatabaseUnavailable}
 */
export async function cleanUpStep(database: Database, { cleanUp }: Projection, writer: SchemaWriter): Promise<boolean> {
  if (cleanUp === undefined || writer.place === null) return false;
  return inFencedTransaction(database, writer, writer.place, false, (db) => cleanUp.step(db, writer.schema));
}

function inFencedTransaction<T>(
  database: Database,
  writer: SchemaWriter,
  to: string,
  isSmall: boolean,
  work: (db: Queryable) => Promise<T>,
): Promise<T> {
  return database
    .transaction({ synchronousCommit: false, deferring: true, isSmall }, async (db) => {
      await runAll(db, [advanceCheckpoint(writer, writer.place, to)]);
      return work(db);
    })
    .catch((cause: unknown) => rethrowFenceError(writer.schema, cause));
}

/** Applies commits, and bisects the batch on failure. This applies everything before the failing commit and identifies it. */
export async function applyOrBisect(
  database: Database,
  writer: SchemaWriter,
  commits: readonly RecordedCommit[],
  prepareWrite: (commits: readonly RecordedCommit[]) => WriteRows,
): Promise<void> {
  const last = commits.at(-1)!;
  try {
    await writeUpTo(database, writer, last, prepareWrite(commits), eventCount(commits) <= smallBatchEvents);
  } catch (cause) {
    if (!isCausedByEvent(cause)) throw cause;
    if (commits.length === 1) {
      const types = [...new Set(last.events.map(({ type }) => type))].join(', ');
      throw new CannotApply(
        `commit ${last.commit} of ${last.stream} (${types}): ${cause instanceof Error ? cause.message : String(cause)}`,
        { cause },
      );
    }
    const half = Math.ceil(commits.length / 2);
    await applyOrBisect(database, writer, commits.slice(0, half), prepareWrite);
    await applyOrBisect(database, writer, commits.slice(half), prepareWrite);
  }
}

export const eventCount = (commits: readonly RecordedCommit[]) => commits.reduce((sum, { events }) => sum + events.length, 0);

/**
 * Returns whether an event caused the error: PostgreSQL rejected its data (SQLSTATE classes 22 and 23), or the projection's code threw.
 * Other errors, such as a missing privilege, may be temporary.
 */
export function isCausedByEvent(cause: unknown): boolean {
  if (cause instanceof FenceLost || cause instanceof DatabaseUnavailable || cause instanceof CannotApply) return false;
  const code = String((cause as { readonly code?: unknown } | undefined)?.code);
  return !/^[0-9A-Z]{5}$/.test(code) || /^2[23]/.test(code);
}
