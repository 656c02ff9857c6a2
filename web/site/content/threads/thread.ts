import { batch, computed, signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { ApiError, execute } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { t } from '../../../base/texts.ts';
import { watchThread, type WatchedThread } from './activity.ts';
import { createOrderedReplies, type OrderedReplies } from './ordered-replies.ts';
import type { ReplyOrder } from './ordered-replies.generated.ts';
import { loadParticipation } from './participation.ts';
import { withReply, withoutRedundant } from './reply-tree.ts';
import type { PagedState } from '../../model/pagination.ts';
import { isMutedOrBlocked } from '../../model/users.ts';
import { managesChannelOf } from '../channels/membership.ts';
import { refreshPost, storePost, cachedPost, idAtPath, recordReply } from '../../model/posts.ts';
import { viewer } from '../../model/viewer.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { threadQuery, threadChangesSubscription, moreRepliesQuery, type ThreadLine } from './operations.generated.ts';

/** Together with the ancestors, a page of 100 would exceed the limit on query complexity. */
const pageSize = 50;

/** A post's position in a thread. The post itself is in the post cache. */
export interface Line extends Partial<Omit<ThreadLine, 'post'>> {
  readonly id: string;
  readonly parentId: string | null;
  /** There is no post to show. */
  readonly absent?: boolean;
}

export interface ThreadLines {
  /** The post's ancestors, root first. */
  readonly above: readonly Line[];
  readonly focal: Line;
  /** The post's descendants, depth first. */
  readonly below: readonly Line[];
}

/** A post with its ancestors and descendants. */
export interface Thread {
  readonly lines: ReadonlySignal<ThreadLines | null>;
  /** New replies that are held back because they would shift the page. Clear this to show them. */
  readonly waiting: Signal<readonly string[]>;
  readonly state: ReadonlySignal<PagedState>;
  /** It loads together with `lines`, and covers the whole thread. */
  readonly activity: WatchedThread;
  /** The order of the direct replies. Their own replies are always oldest first. */
  readonly order: ReadonlySignal<ReplyOrder>;
  /** Has the ids of the direct replies whose own replies are not all loaded. It is empty while the oldest are first. */
  readonly unfinished: ReadonlySignal<ReadonlyMap<string, unknown> | undefined>;
  /** Loads the post and its first replies, or the next page of replies. */
  more(): void;
  /** Loads more replies below an unfinished direct reply. */
  moreBelow(line: Line): void;
  setOrder(order: ReplyOrder): void;
  /** Adds the viewer's own reply without waiting for the subscription event. */
  add(reply: Post): void;
  /** Subscribes to changes, and returns a function that unsubscribes. */
  subscribe(id: string): () => void;
}

/** `topReplyId` returns the reply at the top of the viewport, if the page is scrolled that far. */
export function createThread(path: string, initialOrder: ReplyOrder, topReplyId: () => string | undefined): Thread {
  const above = signal<readonly Line[]>([]);
  /** The main post, followed by its descendants. */
  const tree = signal<readonly Line[]>([]);
  const waiting = signal<readonly string[]>([]);
  const state = signal<PagedState>('more');
  const activity = watchThread();
  /** The pagination cursor: the last line loaded by a query. Subscription events do not advance it. */
  let cursor: string | undefined;
  let queue = Promise.resolve();
  const order = signal(initialOrder);
  /** Loads and sorts the replies, unless the oldest are first. `cursor` then says only whether a page has been loaded. */
  const ordered = signal(orderedBy(initialOrder));

  const indexOf = (id: string | undefined) => tree.peek().findIndex((line) => line.id === id);
  /** Runs queries and subscription events in order, so that a stale response cannot overwrite a newer event. */
  const enqueue = (work: () => void | Promise<void>) =>
    void (queue = queue.then(work).catch((error: unknown) => void (state.value = error as ApiError)));

  function requirePost<Found>({ postByUrl }: { readonly postByUrl: Found | null }): Found {
    if (postByUrl) return postByUrl;
    // A timeline may have cached the post while the viewer could still read it.
    const id = tree.peek()[0]?.id ?? idAtPath(path);
    if (id) cachedPost(id).value = null;
    throw new ApiError(t('posts.unavailable'), 'NOT_FOUND');
  }

  function orderedBy(next: ReplyOrder): OrderedReplies | undefined {
    if (next === 'OLDEST') return undefined;
    return createOrderedReplies({ url: path, order: next, isKnown: (id) => indexOf(id) >= 0, isByViewer, requirePost });
  }

  function setTree(next: readonly Line[]): void {
    const replies = ordered.peek();
    tree.value = replies ? [...next.slice(0, 1), ...replies.arrange(next.slice(1))] : next;
  }

  async function readFirstPage(): Promise<void> {
    const replies = ordered.peek();
    const [result, branches] = await Promise.all([
      execute(threadQuery, { url: path, first: replies ? 1 : pageSize }),
      replies?.readAgain(),
    ]);
    const { line, linesAbove, linesBelow, viewerFollowsThread, threadActivity, ...post } = requirePost(result);
    batch(() => {
      activity.show({ viewerFollowsThread, threadActivity });
      above.value = linesAbove.map(storeLine);
      // A post that was opened directly is shown even if its author is muted.
      showPage([storeLine({ ...line, post })], branches ?? linesBelow);
    });
  }

  async function readNextPage(after: string): Promise<void> {
    const branches = await ordered.peek()?.readNext();
    const page = branches ?? requirePost(await execute(moreRepliesQuery, { url: path, first: pageSize, after })).linesBelow;
    batch(() => showPage(tree.peek().slice(0, branches ? 1 : indexOf(after) + 1), page, after));
  }

  async function readBranch(start: Line): Promise<void> {
    const replies = ordered.peek();
    const after = replies?.unfinished.peek().get(start.id);
    if (!replies || !after) return;
    const page = await replies.readBranch(start, after);
    batch(() => addLines(tree.peek().slice(0, indexOf(after) + 1), page));
  }

  function dropReplies(next: ReplyOrder): void {
    ordered.value = orderedBy(next);
    tree.value = tree.peek().slice(0, 1);
    waiting.value = [];
    state.value = 'loading';
    cursor = undefined;
  }

  function showPage(before: readonly Line[], page: readonly ThreadLine[], after?: string): void {
    addLines(before, page);
    cursor = page.at(-1)?.id ?? after;
    state.value = (ordered.peek()?.hasMore() ?? page.length === pageSize) ? 'more' : 'end';
  }

  /** The known lines that are in neither list keep their parents. */
  function addLines(before: readonly Line[], page: readonly ThreadLine[]): void {
    setTree(tree.peek().reduce(withReply<Line>, [...before, ...page.map(storeLine)]));
  }

  /** Reads one page, and further pages up to the line `upTo`. */
  async function read(after: string | undefined, upTo?: string): Promise<void> {
    await (after ? readNextPage(after) : readFirstPage());
    if (!ordered.peek() && state.peek() === 'more' && indexOf(upTo) > indexOf(cursor)) await read(cursor, upTo);
  }

  function applyChange(changed: ThreadLine): void {
    const line = storeLine(changed);
    const isNew = indexOf(line.id) < 0;
    const replace = (known: Line) => (known.id === line.id ? line : known);
    above.value = above.peek().map(replace);
    setTree(withReply(tree.peek().map(replace), line));
    if (isNew || line.deleted) activity.refresh(tree.peek()[0]!.id);
    // The parent's reply count has changed.
    if (!isNew && line.deleted && line.parentId) void refreshPost(line.parentId);
    if (!isNew || !changed.post || indexOf(line.id) < 0) return;
    if (changed.post.inReplyTo) recordReply(changed.post);
    // A reply that arrives on screen is read before the server could call it unread.
    if (!isOwn(changed.post)) activity.newIds.value = new Set([...activity.newIds.peek(), line.id]);
    const wouldMove = indexOf(line.id) < indexOf(topReplyId()) || waiting.peek().includes(line.parentId!);
    if (wouldMove && !isOwn(changed.post)) waiting.value = [...waiting.peek(), line.id];
  }

  let shown: ThreadLines | null = null;
  // Returns the same object while the structure is unchanged, so that a like does not rerender the thread.
  const lines = computed(() => {
    const [focal, ...below] = tree.value.filter(({ id }) => !waiting.value.includes(id));
    const next = focal
      ? { above: above.value.map(withLocalChanges), focal, below: withoutRedundant(below.map(withLocalChanges), isRedundant) }
      : null;
    return JSON.stringify(next) === JSON.stringify(shown) ? shown : (shown = next);
  });

  return {
    lines,
    waiting,
    state,
    activity,
    order,
    unfinished: computed(() => ordered.value?.unfinished.value),
    more() {
      if (state.peek() === 'loading') return;
      const hasFailed = state.peek() instanceof ApiError;
      state.value = 'loading';
      if (hasFailed && cursor) enqueue(() => read(undefined, cursor));
      else enqueue(() => read(cursor));
    },
    moreBelow: (line) => enqueue(() => readBranch(line)),
    setOrder(next) {
      if (next === order.peek()) return;
      order.value = next;
      enqueue(() => {
        batch(() => dropReplies(next));
        return read(undefined);
      });
    },
    add(reply) {
      if (!isOwn(reply)) return;
      // In a channel, replying follows the thread.
      if (indexOf(reply.inReplyTo!.id) >= 0) activity.refresh(tree.peek()[0]!.id);
      enqueue(() => setTree(withReply(tree.peek(), { id: reply.id, parentId: reply.inReplyTo!.id })));
    },
    subscribe: (id) =>
      subscribe({
        query: threadChangesSubscription,
        variables: () => ({ id }),
        onNext({ change: { line } }) {
          if (!line) void loadParticipation(id);
          enqueue(() => (line ? batch(() => applyChange(line)) : read(undefined, cursor)));
        },
      }),
  };
}

const isOwn = ({ author }: Post) => author.handle === viewer.peek()?.handle;

function isByViewer(id: string): boolean {
  const post = cachedPost(id).peek();
  return post !== null && isOwn(post);
}

function storeLine({ post, ...line }: ThreadLine): Line {
  if (post) storePost(post);
  else if (line.deleted) cachedPost(line.id).value = null;
  return { ...line, absent: post === null };
}

/** Applies deletions, mutes and blocks that the viewer made after the line was loaded. */
function withLocalChanges(line: Line): Line {
  if (line.absent) return line;
  const post = cachedPost(line.id).value;
  return { ...line, deleted: post === null, absent: post === null || (isMutedOrBlocked(post.author.handle) && !managesChannelOf(post)) };
}

/** Muted and blocked users get no placeholder, and consecutive deleted posts share one. */
function isRedundant({ absent = false, deleted, viewerMayUnhide }: Line, next: Line | undefined): boolean {
  return deleted ? next?.deleted === true : absent && !viewerMayUnhide;
}
