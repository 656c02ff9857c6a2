import { batch, computed, signal, type ReadonlySignal } from '@preact/signals';
import { subscribe } from '../../../base/live.ts';
import { isSmallCommunity, site } from '../../../base/site.ts';
import { buildRows, createThreadFinder, type Entry, type Member, type Row } from './rows.ts';
import { showsReplies } from './preference.ts';
import { cachedView } from '../../navigation/view-cache.ts';
import { refreshPost, storePost, cachedPost } from '../../model/posts.ts';
import type { WithVariables, Operation } from '../../../base/operation.ts';
import { createPagedBy, type PageVariables, type PageQuery, type PagedState } from '../../model/pagination.ts';
import {
  publicTimelineQuery,
  publicPostsSubscription,
  type PostPage,
  type PublicTimelineQuery,
  type HomeChangesSubscription,
  type Edge,
} from './operations.generated.ts';

type GroupedPage = PublicTimelineQuery['page'];

/** A timeline without reposts does not select `repostedBy`. */
type LiveEdge = Omit<Edge, 'repostedBy'> & Partial<Edge>;

/** A new entry, or a change to the home timeline. */
type TimelineEvent = { readonly edge: LiveEdge } | HomeChangesSubscription;

export type TimelineSource<Variables> = WithVariables<NoInfer<Variables>> & {
  readonly query: PageQuery<PostPage | GroupedPage, Variables>;
  /** The subscription for new entries. It receives the same variables, and the point at which to resume. */
  readonly live?: Operation<TimelineEvent, NoInfer<Variables> & { readonly since?: string }>;
  /** Ignores some of the posts that the subscription sends. */
  readonly omits?: (post: Edge['node']) => boolean;
  /** Called when the server ends the subscription. */
  readonly onError?: () => void;
};

export interface Timeline {
  /** The rows of each loaded page, newest first. */
  readonly pages: ReadonlySignal<readonly (readonly Row[])[]>;
  /** New posts that are held back so that the page does not shift, newest first. The replies in one thread of a channel count once. */
  readonly waiting: ReadonlySignal<readonly Entry[]>;
  readonly state: ReadonlySignal<PagedState>;
  more(pastEnd?: boolean): Promise<void>;
  /** Loads the first page again. */
  refresh(): Promise<void>;
  /** Moves the waiting posts to the top of the timeline. */
  showWaiting(): void;
  /** Subscribes to new posts, and returns a function that unsubscribes. */
  subscribe(): () => void;
}

/** Beyond this scroll offset in pixels, the user is assumed to be reading, so the content must not shift. */
export const readingOffset = 200;

export function getTimeline<Variables extends PageVariables>(name: string, source: TimelineSource<Variables>): Timeline {
  return cachedView(`timeline ${name}`, () => createTimeline(source));
}

export function publicTimeline(scope?: 'ALL'): Timeline {
  const replies = showsReplies.peek();
  return getTimeline(`everyone ${scope} ${replies}`, {
    query: publicTimelineQuery,
    live: publicPostsSubscription,
    variables: { replies, ...(scope ? { scope } : { channels: isSmallCommunity.peek() }) },
  });
}

function createTimeline<Variables extends PageVariables>(source: TimelineSource<Variables>): Timeline {
  const { query, live, variables, omits, onError } = source;
  let isGrouped = false;
  const { pages, state, startPosition, more, reload } = createPagedBy(query, variables!, (page) => {
    isGrouped = 'grouped' in page;
    return 'grouped' in page ? page.edges.map((edge) => storeGroupedEntry(edge, page)) : page.edges.map(storeEntry);
  });
  const arrived = signal<readonly Entry[]>([]);
  /** Where the subscription resumes. Until the first event, it starts from the position of the first page. */
  let resumeFrom: { readonly after: string } | { readonly since: string } | undefined;
  /** The log position that made the timeline stale. The reload waits until it will not disturb the reader. */
  let staleSince: string | undefined;
  let refreshes = 0;

  function showWaiting(): void {
    if (arrived.peek().length === 0) return;
    // Reload, because only the server can group a reply, and a reload already in flight may lack these posts.
    if (isGrouped && (refreshes > 0 || arrived.peek().some(({ postId }) => cachedPost(postId).peek()?.isReply))) void refresh();
    batch(() => {
      pages.value = [arrived.peek(), ...pages.peek()];
      arrived.value = [];
    });
  }

  async function refresh(): Promise<void> {
    const atLeast = staleSince;
    staleSince = undefined;
    refreshes += 1;
    await reload(atLeast);
    refreshes -= 1;
    arrived.value = arrived.peek().filter(({ cursor }) => !pages.peek().some((page) => page.some((entry) => entry.cursor === cursor)));
  }

  function onEvent(event: TimelineEvent): void {
    resumeFrom = 'edge' in event ? { after: event.edge.cursor } : { since: event.change.position };
    if ('edge' in event) add(event.edge);
    else apply(event.change);
  }

  function add(edge: LiveEdge): void {
    if (omits?.(edge.node)) return;
    // After a reset, events can overlap with the reloaded page.
    if (pages.peek()[0]?.some(({ cursor }) => cursor === edge.cursor)) return;
    arrived.value = [{ ...storeEntry(edge), repliesTo: isGrouped ? parentInChannel(edge.node) : undefined }, ...arrived.peek()];
  }

  function apply(change: HomeChangesSubscription['change']): void {
    if ('edge' in change) add(change.edge);
    else if ('cursor' in change) {
      const stays = ({ cursor }: Entry) => cursor !== change.cursor;
      arrived.value = arrived.peek().filter(stays);
      pages.value = pages.peek().map((page) => (page.every(stays) ? page : page.filter(stays)));
      const { id } = change;
      // The post may still appear in another entry's group.
      if (shown.peek().has(id)) void refreshPost(id).then((isFound) => isFound || (cachedPost(id).value = null));
    } else {
      staleSince = change.position;
      markStale(change.position);
      if (site.federates)
        import('../../components/backfill/wait.ts')
          .then(({ untilHomeIsFilled }) => untilHomeIsFilled())
          .then(
            () => markStale(change.position),
            () => undefined,
          );
    }
  }

  function markStale(position: string): void {
    staleSince ??= position;
    if (scrollY < readingOffset) void refresh();
  }

  function subscribeToChanges(): () => void {
    if (live === undefined) return () => {};
    if (staleSince !== undefined) void refresh();
    return subscribe({
      query: live,
      variables: () => ({ ...variables!, ...(resumeFrom ?? { since: startPosition() }) }),
      onNext: onEvent,
      onError,
      onReset(position) {
        [resumeFrom, staleSince] = [undefined, position];
        void refresh();
      },
    });
  }

  const rows = computed(() => buildRows(pages.value));
  const shown = computed(() => new Set(rows.value.flat().map(({ postId }) => postId)));
  const waiting = computed(() => {
    const seen = new Set(shown.value);
    const fresh = arrived.value.filter(({ postId }) => !seen.has(postId) && seen.add(postId) && cachedPost(postId).value !== null);
    const threadOf = createThreadFinder();
    if (fresh.some(({ repliesTo }) => repliesTo)) for (const entry of [...pages.value.flat(), ...fresh.toReversed()]) threadOf(entry);
    const threads = new Set<string>();
    return fresh.filter((entry) => !(entry.repliesTo && threads.has(threadOf(entry))) && threads.add(threadOf(entry)));
  });
  return { pages: rows, waiting, state, more, refresh, showWaiting, subscribe: subscribeToChanges };
}

function storeGroupedEntry({ cursor, repostedBy, node: { id } }: GroupedPage['edges'][number], { grouped }: GroupedPage): Entry {
  const own = grouped.findIndex(({ node }) => node.id === id);
  const start = grouped.findLastIndex(({ startsGroup }, at) => startsGroup && at <= own);
  const end = grouped.findIndex(({ startsGroup }, at) => startsGroup && at > own);
  const group = grouped.slice(start, end < 0 ? undefined : end).map(({ node, foldedIds }): Member => {
    storePost(node);
    return { id: node.id, parentId: node.inReplyTo?.id, foldedIds };
  });
  return { cursor, postId: id, repostedBy, group, repliesTo: parentInChannel(grouped[own]?.node) };
}

const parentInChannel = (post: Edge['node'] | undefined) => (post?.channel ? post.inReplyTo?.id : undefined);

function storeEntry({ cursor, repostedBy = null, node }: LiveEdge): Entry {
  storePost(node);
  return { cursor, postId: node.id, repostedBy };
}
