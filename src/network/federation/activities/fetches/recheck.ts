import { findRemoteObjects } from '../../stores/objects/queries.ts';
import { hostOf } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';
import { recheckAfterCache, type RecheckTask } from '../../delivery/tasks/recheck.ts';
import { syncPosts, syncPostTask } from './tasks.ts';

export async function syncChangedPost(services: FederatingServices, uri: string): Promise<void> {
  await syncPosts(services, [uri]);
  await recheckPost(services, uri);
}

/** Fetches a post again later, because a fetch now may return the version from before an edit or a deletion. */
export function recheckPost(services: FederatingServices, uri: string): Promise<void> {
  return recheckAfterCache(services, recheckPostTask, { input: uri, host: hostOf(uri) });
}

export const recheckPostTask: RecheckTask<string> = {
  name: 'recheck post',
  async run(services, { subject: uri }, attempt) {
    const [known] = await findRemoteObjects(services.database, uri);
    if (known && !known.isMessage) await syncPostTask.run(services, uri, attempt);
  },
};
