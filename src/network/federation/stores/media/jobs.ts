import type { RemoteMediaCache } from '../../../../media/remote-cache.ts';
import { readErasureState } from '../../../instance/erasure/state.ts';
import type { Jobs } from '../../../model/jobs/job.ts';

declare module '../../../model/jobs/job.ts' {
  interface JobServices {
    /** Undefined if the site has never federated. */
    readonly remoteMediaCache?: RemoteMediaCache;
  }
}

/** An erasure clears the cache of its own node, but cannot reach those on other machines. */
export const jobs: Jobs = ({ log, remoteMediaCache: cache }) => {
  if (cache === undefined) return [];
  let clearedUntil: number | undefined;
  return [
    {
      name: 'erasure of cached media',
      sends: false,
      firstMs: 0,
      intervalMs: 60_000,
      failure: 'could not clear the cache of remote media; retrying',
      async run() {
        const erasedAt = (await readErasureState(log)).completed?.time ?? 0;
        if (erasedAt !== clearedUntil) await cache.trim(erasedAt);
        clearedUntil = erasedAt;
      },
    },
  ];
};
