import type { RecordedCommit } from '../../events/event-log.ts';
import { advancing, explainFence, FenceLost } from './checkpoints.ts';
import { DatabaseUnavailable, runAll } from '../postgres/database.ts';
import type { Database, Session } from '../postgres/database.ts';
import { placeOfEvent } from '../../events/position.ts';
import type { Projection, SchemaName, WriteRows } from '../projection.ts';

/** An event could not be turned into rows; everything before it has been. */
export class CannotApply extends Error {
  readonly code = 'CANNOT_APPLY';
  override readonly name = 'CannotApply';
}

/** The right to write to a schema, and how far it has got. */
export interface Held {
  readonly schema: SchemaName;
  readonly epoch: string;
  place: string | null;
}

/** @throws {CannotApply} @throws {FenceLost} @throws {DatabaseUnavailable} */
export function applyCommits(database: Database, projection: Projection, held: Held, commits: readonly RecordedCommit[]): Promise<void> {
  return applyOrHalve(database, held, commits, (some) => (session) => projection.write(session, held.schema, some));
}

/** So many rows PostgreSQL expects of an array that it does not know. */
const smallBatchEvents = 10;

/** Writes the rows of all commits up to `last`, in one transaction with the checkpoint. */
export async function writeUpTo(database: Database, held: Held, last: RecordedCommit, write: WriteRows, isSmall = false): Promise<void> {
  const to = String(placeOfEvent(last.commit, last.events.length - 1));
  await whileHeld(database, held, to, isSmall, write);
  held.place = to;
}

/** Returns false when nothing is left to clean up. @throws {FenceLost} @throws {DatabaseUnavailable} */
export async function cleanUpStep(database: Database, { cleanUp }: Projection, held: Held): Promise<boolean> {
  if (cleanUp === undefined || held.place === null) return false;
  return whileHeld(database, held, held.place, false, (session) => cleanUp.step(session, held.schema));
}

function whileHeld<T>(database: Database, held: Held, to: string, isSmall: boolean, work: (session: Session) => Promise<T>): Promise<T> {
  return database
    .transaction({ synchronousCommit: false, deferring: true, isSmall }, async (session) => {
      await runAll(session, [advancing(held, held.place, to)]);
      return work(session);
    })
    .catch((cause: unknown) => explainFence(held.schema, cause));
}

/** If commits cannot be applied together they are applied in halves, so that everything before the culprit is there and the culprit has a name. */
export async function applyOrHalve(
  database: Database,
  held: Held,
  commits: readonly RecordedCommit[],
  rowsOf: (commits: readonly RecordedCommit[]) => WriteRows,
): Promise<void> {
  const last = commits.at(-1)!;
  try {
    await writeUpTo(database, held, last, rowsOf(commits), eventsIn(commits) <= smallBatchEvents);
  } catch (cause) {
    if (!isForRows(cause)) throw cause;
    if (commits.length === 1) {
      const types = [...new Set(last.events.map(({ type }) => type))].join(', ');
      throw new CannotApply(
        `commit ${last.commit} of ${last.stream} (${types}): ${cause instanceof Error ? cause.message : String(cause)}`,
        { cause },
      );
    }
    const half = Math.ceil(commits.length / 2);
    await applyOrHalve(database, held, commits.slice(0, half), rowsOf);
    await applyOrHalve(database, held, commits.slice(half), rowsOf);
  }
}

export const eventsIn = (commits: readonly RecordedCommit[]) => commits.reduce((sum, { events }) => sum + events.length, 0);

/** The event is to blame: PostgreSQL refuses its data (SQLSTATE classes 22 and 23), or our code fails on it. All else may pass, as a missing right. */
export function isForRows(cause: unknown): boolean {
  if (cause instanceof FenceLost || cause instanceof DatabaseUnavailable || cause instanceof CannotApply) return false;
  const code = String((cause as { readonly code?: unknown } | undefined)?.code);
  return !/^[0-9A-Z]{5}$/.test(code) || /^2[23]/.test(code);
}
