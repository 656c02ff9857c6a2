import { batch, signal, type Signal } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { execute, type ApiError } from '../../../base/api.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate, type CommandInput, type Mutation } from '../../model/mutate.ts';
import { cachedPosts, storePost } from '../../model/posts.ts';
import { isViewer } from '../../model/viewer.ts';
import { route } from '../../navigation/router.ts';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { joinedChannels, reloadJoined } from './activity/joined.ts';
import { accessChanges, isMember, pinnedIds } from './membership.ts';
import { channelQuery, type Channel, type ChannelResult } from './operations.generated.ts';
import { refreshPendingChannels } from './pending.tsx';
import { keepFresh } from './keep-fresh.ts';

export interface ChannelActions {
  readonly reload: () => Promise<void>;
  /**
   * Runs a mutation, and shows the channel as it is afterwards.
   * @throws {ApiError}
   */
  readonly change: <Input extends CommandInput>(
    mutation: Mutation<Omit<ChannelResult, 'userErrors'>, Input>,
    input: NoInfer<Input>,
  ) => Promise<Omit<ChannelResult, 'userErrors'>>;
}

export interface ChannelProps extends ChannelActions {
  readonly channel: Channel;
}

/** No subscription reports that the viewer has become a manager, or a new request to join. */
const pollMs = 30_000;

export const showError = ({ message }: ApiError): void => showToast(message);

export const canRead = (channel: Channel): boolean =>
  channel.status === 'ACTIVE' && (isMember(channel) || (channel.access === 'OPEN' && channel.viewerRole !== 'BANNED'));

/** Loads a channel and keeps it up to date. It is undefined while it loads, and null if the viewer cannot see it. */
export function useChannel(
  id: string,
): ChannelActions & { readonly channel: Channel | null | undefined; readonly error: ApiError | undefined } {
  // Caching the channel lets Back render its posts immediately and restore the scroll position.
  const cached = useViewCache(`channel ${id}`, (): Signal<Channel | null | undefined> => signal(undefined));
  const [error, setError] = useState<ApiError>();
  const show = (channel: Channel | null) =>
    batch(() => {
      cached.value = channel?.status === 'DELETED' ? null : channel;
      storeChannel(id, channel);
    });
  const latestRequest = useRef(0);
  const reload = async () => {
    const before = cached.peek();
    const request = (latestRequest.current += 1);
    try {
      const { channel } = await execute(channelQuery, { id });
      // A mutation may have returned a newer state in the meantime.
      if (cached.peek() === before && request === latestRequest.current) show(channel);
    } catch (cause) {
      setError(cause as ApiError);
    }
  };
  const change: ChannelActions['change'] = async (mutation, input) => {
    const result = await mutate(mutation, input).catch((cause: unknown) => {
      // A rejection often means that the page is out of date.
      void reload();
      throw cause;
    });
    show(result.channel);
    void refreshPendingChannels();
    return result;
  };
  useEffect(() => {
    void reload();
    return keepFresh(reload, pollMs);
  }, [route.value.key, accessChanges.value]);
  // No subscription reports a new name or image.
  useEffect(() => {
    const { name, picture } = cached.peek() ?? {};
    const listed = joinedChannels.peek()?.find((each) => each.id === id);
    if (listed && name && (listed.name !== name || !listed.picture !== !picture)) void reloadJoined();
  }, [cached.value?.name, !cached.value?.picture]);
  return { channel: cached.value, error, reload, change };
}

/** Updates the channel in its cached posts. If the viewer can no longer read it, other users' posts disappear from every list. */
export function storeChannel(id: string, channel: Channel | null): void {
  const isReadable = channel !== null && canRead(channel);
  const viewerRole = channel?.viewerRole ?? 'NONE';
  for (const cached of cachedPosts()) {
    const post = cached.peek();
    if (post?.channel?.id !== id) continue;
    const { name, access } = channel ?? post.channel;
    if (!isReadable && !isViewer(post.author.handle)) cached.value = null;
    else if (name !== post.channel.name || access !== post.channel.access || viewerRole !== post.channel.viewerRole)
      cached.value = { ...post, channel: { id, name, access, viewerRole } };
  }
  const pinned = channel?.pinnedPosts ?? [];
  pinned.forEach(storePost);
  pinnedIds.value = { ...pinnedIds.peek(), [id]: pinned.map((post) => post.id) };
}
