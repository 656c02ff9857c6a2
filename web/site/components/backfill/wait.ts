import { execute } from '../../../base/api.ts';
import { backfillStateQuery, homeBackfillQuery } from './operations.generated.ts';

const pollMs = 1_500;
/** A backfill can wait for many minutes until another server's rate limit is reset. */
const pollMsMax = 30_000;

const pause = (ms = pollMs) => new Promise((resolve) => setTimeout(resolve, ms));

export type Started = { readonly id: string; readonly running: boolean } | null | undefined;

/** Resolves when the backfill has finished. Rejects if `signal` aborts or a request fails. */
export async function untilFinished(backfill: Started, signal?: AbortSignal): Promise<void> {
  for (let isRunning = backfill?.running, ms = pollMs; isRunning; ms = Math.min(ms * 1.1, pollMsMax)) {
    await pause(ms);
    isRunning = (await execute(backfillStateQuery, { id: backfill!.id }, signal)).backfill?.running;
  }
}

/** The posts of a remote account are fetched just after it has accepted a follow. */
export async function untilHomeIsFilled(): Promise<void> {
  await pause();
  await untilFinished((await execute(homeBackfillQuery, {})).homeBackfill);
}
