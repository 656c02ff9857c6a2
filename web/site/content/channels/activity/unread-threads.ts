import { signal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { execute } from '../../../../base/api.ts';
import { useViewCache } from '../../../navigation/use-view-cache.ts';
import type { ThreadActivity } from '../../threads/activity.generated.ts';
import { storeReplyCount } from '../../threads/activity.ts';
import { joinedChannels } from './joined.ts';
import type { JoinedChannel } from './operations.generated.ts';
import { unreadThreadsQuery } from './threads.generated.ts';

type ByChannel = Readonly<Record<string, readonly ThreadActivity[] | undefined>>;

/**
 * Loads the unread threads of some channels, and again whenever their activity changes. A channel is missing from the result until its
 * first request has ended. The list of joined channels does not include these threads, because every page loads it.
 */
export function useUnreadThreads(channelIds: readonly string[]): ByChannel {
  const loaded = useViewCache('unread threads', () => signal<ByChannel>({}));
  const requested = useMemo(() => new Map<string, JoinedChannel | undefined>(), []);
  const loading = useMemo(() => new Set<string>(), []);
  const joined = joinedChannels.value;

  async function load(id: string): Promise<void> {
    const version = requested.get(id);
    loading.add(id);
    const found = await execute(unreadThreadsQuery, { id }).catch(() => undefined);
    const threads = found ? (found.channel?.viewerActivity?.unreadThreads ?? []) : (loaded.peek()[id] ?? []);
    if (found) threads.forEach(storeReplyCount);
    loaded.value = { ...loaded.peek(), [id]: threads };
    loading.delete(id);
    if (requested.get(id) !== version) await load(id);
  }

  useEffect(() => {
    for (const id of channelIds) {
      const version = joined?.find((channel) => channel.id === id);
      if (requested.has(id) && requested.get(id) === version) continue;
      requested.set(id, version);
      if (!loading.has(id)) void load(id);
    }
  }, [joined, channelIds.join()]);
  return loaded.value;
}
