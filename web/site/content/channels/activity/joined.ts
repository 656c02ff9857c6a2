import { batch, computed, signal } from '@preact/signals';
import { execute, token, type ApiError } from '../../../../base/api.ts';
import { subscribe } from '../../../../base/live.ts';
import type { PagedState } from '../../../model/pagination.ts';
import { hasChannels, unreadChannels } from '../../../model/unread.ts';
import { storeReplyCount } from '../../threads/activity.ts';
import { accessChanges } from '../membership.ts';
import {
  channelActivitySubscription,
  joinedChannelsQuery,
  type ChannelActivitySubscription,
  type JoinedChannel,
  type JoinedChannelsQuery,
} from './operations.generated.ts';

// Keeps the viewer's channels and their unread counts up to date on every page.

const channels = signal<readonly JoinedChannel[] | undefined>(undefined);

export const joinedState = signal<PagedState>('loading');

export const unreadCountOf = ({ viewerActivity }: JoinedChannel): number => viewerActivity?.unreadCount ?? 0;

const latestTime = ({ viewerActivity }: JoinedChannel): number => Date.parse(viewerActivity?.latestPost?.createdAt ?? '') || 0;

/** Newest activity first. Undefined until the channels have loaded. */
export const joinedChannels = computed(() => channels.value?.toSorted((one, other) => latestTime(other) - latestTime(one)));

let pageCount = 1;
let isLoading = false;
/** Something has changed that the list, or the response that is on its way, may lack. */
let isStale = false;

function show(list: readonly JoinedChannel[] | undefined): void {
  channels.value = list;
  unreadChannels.value = list?.filter((channel) => unreadCountOf(channel) > 0 && !channel.viewerOptions?.hideFromHome).length ?? 0;
}

/** A hidden tab waits until it is shown. */
export async function reloadJoined(): Promise<void> {
  isStale = true;
  if (isLoading) return;
  isLoading = true;
  while (isStale && !document.hidden && token.peek() !== null) {
    isStale = false;
    await load().catch((error: ApiError) => (joinedState.value = error));
  }
  isLoading = false;
}

export function loadMoreJoined(): Promise<void> {
  if (joinedState.peek() === 'more') pageCount += 1;
  joinedState.value = 'loading';
  return reloadJoined();
}

async function load(): Promise<void> {
  const requestToken = token.peek();
  const pages: JoinedChannelsQuery[] = [];
  do pages.push(await execute(joinedChannelsQuery, { after: pages.at(-1)?.page.pageInfo.endCursor ?? null }));
  while (pages.length < pageCount && pages.at(-1)!.page.pageInfo.hasNextPage);
  if (requestToken !== token.peek()) return;
  const list = pages.flatMap(({ page }) => page.edges.map(({ node }) => node));
  batch(() => {
    show(list);
    joinedState.value = pages.at(-1)!.page.pageInfo.hasNextPage ? 'more' : 'end';
    hasChannels.value = list.length + pages[0]!.listed.edges.length > 0;
  });
}

function apply(changed: ChannelActivitySubscription['change']['channel']): void {
  const thread = changed?.viewerActivity?.latestPost?.threadActivity;
  if (thread) storeReplyCount(thread);
  if (changed === null) accessChanges.value += 1;
  const list = channels.peek();
  if (!changed?.viewerActivity || !list) return void reloadJoined();
  show([changed, ...list.filter(({ id }) => id !== changed.id)]);
  isStale ||= isLoading;
}

/** Returns a function that stops watching and forgets the channels. */
export function watchJoined(): () => void {
  const onVisible = () => void (isStale && reloadJoined());
  document.addEventListener('visibilitychange', onVisible);
  const stop = subscribe({ query: channelActivitySubscription, onNext: ({ change }) => apply(change.channel) });
  return () => {
    stop();
    document.removeEventListener('visibilitychange', onVisible);
    pageCount = 1;
    joinedState.value = 'loading';
    show(undefined);
  };
}
