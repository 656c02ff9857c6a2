import type { ClientContext } from './context.ts';
import { batchIds } from './id-batches.ts';
import { iterate } from './iterate.ts';
import { watchedPostsMax } from './limits.ts';
import { onAbort } from './signals.ts';
import type { StartOperation } from './socket.ts';
import { runSubscription, type Subscriber } from './subscribe.ts';
import type { PostWatch, WatchOptions } from './types.ts';

/** Runs a `postStates` document for a changing list of ids, and merges the events of its subscriptions. */
export function watchPosts<Data>(
  context: ClientContext,
  start: StartOperation,
  { query, variables }: { readonly query: string; readonly variables: { readonly ids: readonly string[] } },
  options: WatchOptions,
): PostWatch<Data> {
  checkIds(variables?.ids);
  let replaceIds: ((ids: readonly string[]) => void) | undefined;

  function run(subscriber: Subscriber<Data>): Promise<void> {
    return new Promise<void>((resolve, reject) => {
      if (subscriber.signal?.aborted) return resolve();
      onAbort([subscriber.signal], () => resolve());
      replaceIds = batchIds((ids, onError) => {
        const stopped = new AbortController();
        // A subscription begins with the current state, so a reset needs no query.
        const own = { ...subscriber, signal: stopped.signal, onReset: () => undefined };
        runSubscription(context, start, { query, variables: { ...variables, ids } }, own).catch(onError);
        return () => stopped.abort();
      }, reject);
      replaceIds(variables.ids);
    }).finally(() => {
      replaceIds?.([]);
      replaceIds = undefined;
    });
  }

  return Object.assign(iterate(run, options, context.closed), {
    setIds(ids: readonly string[]) {
      checkIds(ids);
      replaceIds?.(ids);
    },
  });
}

function checkIds(ids: unknown): void {
  if (!Array.isArray(ids) || ids.length > watchedPostsMax)
    throw new TypeError(`"ids" must be an array of at most ${watchedPostsMax} post ids. Watch only the posts near the screen.`);
}
