import { execute } from '../../../base/api.ts';
import { backfillStateQuery, homeBackfillQuery } from './operations.generated.ts';

const pollMs = 1_500;

const pause = () => new Promise((resolve) => setTimeout(resolve, pollMs));

export type Started = { readonly id: string; readonly running: boolean } | null | undefined;

/** Resolves when the backfill has finished. Rejects if `signal` aborts or a request fails. */
export async function untilFinished(backfill: Started, signal?: AbortSignal): Promise<void> {
  for (let isRunning = backfill?.running; isRunning;) {
    await pause();
    isRunning = (await execute(backfillStateQuery, { id: backfill!.id }, signal)).backfill?.running;
  }
}

/** The posts of a remote account are fetched just after it has accepted a follow. */
export async function untilHomeIsFilled(): Promise<void> {
  await pause();
  await untilFinished((await execute(homeBackfillQuery, {})).homeBackfill);
}
