import { isDeepStrictEqual } from 'node:util';
import { decodeData, type DataJson } from '../../../model/values/data.ts';
import type { Batch } from '../batch.ts';
import type { PostEntry } from '../ledger/posts.ts';
import { notFound, type Outcome, type Refusal } from '../outcome.ts';
import type { Common } from '../rows/types.ts';
import type { Write } from '../waves.ts';

/** What a row needs. A `Refusal` says why something that is missing cannot be created. */
export type Plan = 'unchanged' | Refusal | Change;

/**
 * Compares rows with the read model, and returns their plans in the order in which they must be written. It sends no commands.
 * `areOverruled` says that other rows were chosen in their place.
 */
export type Planner<Row> = (rows: readonly Row[], options?: { readonly areOverruled: boolean }) => Promise<Iterable<readonly [Row, Plan]>>;

export interface Change {
  /** Starling lacks it, so it is written without `update` too. */
  readonly isMissing: boolean;
  /** A sentence about how Starling differs from the row. */
  readonly difference: string;
  /** The change is made once the last of these is recorded. */
  readonly writes?: readonly Write[];
  /** Runs before the writes. */
  readonly prepare?: (() => Promise<void>) | undefined;
  /** Takes the place of `writes` if the change needs more than commands. Returns undefined if another request was faster. */
  readonly run?: () => Promise<Outcome | undefined>;
  /** It is recorded before the writes. */
  readonly postEntry?: PostEntry;
  /** Why the difference remains, or the part of it that the writes leave. */
  readonly refusal?: Refusal | undefined;
}

/** Fields in which a post differs from its row, with the command that changes them, or else the reason why they stay. */
export interface Difference {
  readonly fields: readonly string[];
  readonly command?: Write['command'];
  readonly refusal?: Refusal;
}

type Steps = Omit<Change, 'isMissing' | 'difference'>;

export const missing = (what: string, steps: Steps): Change => ({ isMissing: true, difference: `Starling lacks the ${what}.`, ...steps });

export const remaining = (what: string, steps: Steps): Change => ({
  isMissing: false,
  difference: `Starling still has the ${what}.`,
  ...steps,
});

export function differing(what: string, fields: readonly string[], steps: Steps): Change {
  return { isMissing: false, difference: `The ${what} exists already, and differs in ${fields.join(', ')}.`, ...steps };
}

/** The names of the entries that are true. */
export const namesOf = (differs: Readonly<Record<string, boolean>>): string[] => Object.keys(differs).filter((name) => differs[name]);

/** Databases do not keep the order of an object's keys. */
export const isSameData = (given: DataJson | null | undefined, stored: DataJson | null): boolean =>
  given === stored || isDeepStrictEqual(decodeData(given ?? undefined), decodeData(stored ?? undefined));

/** The plan for a row that involves users who have no account, if there are any. Whatever a deleted user did went with them. */
export function checkUsers({ users, deletedUsers }: Batch, { deleted }: Common, ...ids: string[]): Plan | undefined {
  const absent = ids.filter((id) => !users.has(id));
  if (!deleted && ids.some((id) => deletedUsers.has(id))) return 'unchanged';
  // What ends while an account can still be restored must not return with it.
  if (absent.length === 0) return undefined;
  return deleted ? 'unchanged' : notFound('user', absent[0]!);
}

export const originalTimeOf = ({ services }: Batch, { createdAt = Infinity }: Common): number =>
  Math.min(createdAt, Math.floor(services.clock.now()));
