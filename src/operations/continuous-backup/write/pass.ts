import { limits } from '../../../config/limits.ts';
import { counted } from '../../../text/counted.ts';
import { ClaimLost, type Claim } from './claim.ts';
import { explain } from './explain.ts';

/**
 * One run of a task over many files, in which a file that is refused or stalls does not hold up the others. The pass ends only if the
 * whole location is unavailable, the claim is lost, or the server stops.
 */
export interface Pass {
  /** What has failed. Each completes a sentence that begins with "the continuous backup". */
  readonly problems: readonly string[];
  /** Returns undefined if `work` has failed. `action` follows the word "cannot". */
  attempt<T>(action: string, work: () => Promise<T>): Promise<T | undefined>;
  /** Reports all failures as one problem, and gives up after many. Returns whether there was none. */
  each<Item>(
    verb: string,
    items: Iterable<Item> | AsyncIterable<Item>,
    nameOf: (item: Item) => string,
    work: (item: Item) => Promise<unknown>,
  ): Promise<boolean>;
  /** `each` for the deletion of files. */
  deleteEach(kind: string, names: Iterable<string>): Promise<boolean>;
}

export function startPass(claim: Claim, signal: AbortSignal): Pass {
  const problems: string[] = [];

  const each: Pass['each'] = async (verb, items, nameOf, work) => {
    const failures: { readonly name: string; readonly reason: string }[] = [];
    for await (const item of items) {
      signal.throwIfAborted();
      await work(item).catch(async (error: unknown) =>
        failures.push({ name: nameOf(item), reason: await blameItem(error, claim, signal) }),
      );
      if (failures.length >= limits.storeFailuresPerPassMax) break;
    }
    const [first, ...others] = failures;
    if (first === undefined) return true;
    problems.push(`cannot ${verb} ${first.name}${others.length > 0 ? ` and ${counted(others.length, 'other')}` : ''}: ${first.reason}`);
    return false;
  };

  return {
    problems,
    attempt: (action, work) =>
      work().catch(async (error: unknown) => void problems.push(`cannot ${action}: ${await blameItem(error, claim, signal)}`)),
    each,
    deleteEach: (kind, names) => each(`delete the ${kind} file`, names, String, (name) => claim.store.delete(name)),
  };
}

/** Explains the failure of one item. Throws if the item is not to blame, which is the case if the series' record cannot be read either. */
export async function blameItem(error: unknown, claim: Claim, signal: AbortSignal): Promise<string> {
  signal.throwIfAborted();
  if (error instanceof ClaimLost) throw error;
  await claim.confirm();
  return explain(error);
}
