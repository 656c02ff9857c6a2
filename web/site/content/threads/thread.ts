import { batch, computed, signal } from '@preact/signals';
import type { ReadonlySignal, Signal } from '@preact/signals';
import { ApiError, execute } from '../../../base/api.ts';
import { subscribe } from '../../../base/live.ts';
import { t } from '../../../base/texts.ts';
import { loadParticipation } from './participation.ts';
import { withReply, withoutIdle } from './reply-tree.ts';
import type { PagedState } from '../../model/pagination.ts';
import { isHidden } from '../../model/users.ts';
import { refreshPost, storePost, postOf, recordReply } from '../../model/posts.ts';
import { viewer } from '../../model/viewer.ts';
import type { Post } from '../../model/fragments.generated.ts';
import type { ThreadLine } from './operations.generated.ts';
import { threadQuery, threadChangesSubscription, moreRepliesQuery } from './operations.generated.ts';

/** Answers that are asked for at a time. */
const pageSize = 100;

/** The place of a post, which is kept elsewhere. */
export interface Line extends Partial<Omit<ThreadLine, 'post'>> {
  readonly id: string;
  readonly parentId: string | null;
  /** There is no post to show. */
  readonly absent?: boolean;
}

export interface ThreadLines {
  /** What the post answers, the first one on top. */
  readonly above: readonly Line[];
  readonly focal: Line;
  /** Its answers, depth first. */
  readonly below: readonly Line[];
}

/** One post, with what it answers and what answers it. */
export interface Thread {
  readonly lines: ReadonlySignal<ThreadLines | null>;
  /** New answers that would move what somebody reads. They show when this is emptied. */
  readonly waiting: Signal<readonly string[]>;
  readonly state: ReadonlySignal<PagedState>;
  /** Reads the post and its first answers, or those that come after the ones shown. */
  more(): void;
  /** Takes in an answer of the viewer, without waiting for its push. */
  add(reply: Post): void;
  /** Is pushed changes until the function that it returns is called. */
  follow(id: string): () => void;
}

/** `readAt`: the id of the answer at the top of the window, if it is scrolled that far. */
export function createThread(path: string, readAt: () => string | undefined): Thread {
  const above = signal<readonly Line[]>([]);
  /** The post itself, and its answers. */
  const tree = signal<readonly Line[]>([]);
  const waiting = signal<readonly string[]>([]);
  const state = signal<PagedState>('more');
  /** The last line that was read. What came by itself does not count. */
  let end: string | undefined;
  let turn = Promise.resolve();

  const indexOf = (id: string | undefined) => tree.peek().findIndex((line) => line.id === id);
  /** A push waits for a reading that may be older than it. */
  const inTurn = (work: () => void | Promise<void>) =>
    void (turn = turn.then(work).catch((error: unknown) => void (state.value = error as ApiError)));

  function requirePost<Found>({ postByUrl }: { readonly postByUrl: Found | null }): Found {
    if (postByUrl) return postByUrl;
    if (tree.peek()[0]) postOf(tree.peek()[0]!.id).value = null;
    throw new ApiError(t('posts.unavailable'), 'NOT_FOUND');
  }

  async function readFirstPage(): Promise<void> {
    const { line, linesAbove, linesBelow, ...post } = requirePost(await execute(threadQuery, { url: path, first: pageSize }));
    batch(() => {
      above.value = linesAbove.map(storeLine);
      // A post that was opened directly is shown even if its author is muted.
      showPage([storeLine({ ...line, post })], linesBelow);
    });
  }

  async function readNextPage(after: string): Promise<void> {
    const { linesBelow } = requirePost(await execute(moreRepliesQuery, { url: path, first: pageSize, after }));
    batch(() => showPage(tree.peek().slice(0, indexOf(after) + 1), linesBelow, after));
  }

  function showPage(before: readonly Line[], page: readonly ThreadLine[], after?: string): void {
    tree.value = tree.peek().reduce(withReply<Line>, [...before, ...page.map(storeLine)]);
    end = page.at(-1)?.id ?? after;
    state.value = page.length < pageSize ? 'end' : 'more';
  }

  /** Reads one page, and further pages up to the line `upTo`. */
  async function read(after: string | undefined, upTo?: string): Promise<void> {
    await (after ? readNextPage(after) : readFirstPage());
    if (state.peek() === 'more' && indexOf(upTo) > indexOf(end)) await read(end, upTo);
  }

  function take(pushed: ThreadLine): void {
    const line = storeLine(pushed);
    const isNew = indexOf(line.id) < 0;
    const replace = (known: Line) => (known.id === line.id ? line : known);
    above.value = above.peek().map(replace);
    tree.value = withReply(tree.peek().map(replace), line);
    // Its count of answers has changed.
    if (!isNew && line.deleted && line.parentId) void refreshPost(line.parentId);
    if (!isNew || !pushed.post || indexOf(line.id) < 0) return;
    if (pushed.post.inReplyTo) recordReply(pushed.post);
    const wouldMove = indexOf(line.id) < indexOf(readAt()) || waiting.peek().includes(line.parentId!);
    if (wouldMove && !isOwn(pushed.post)) waiting.value = [...waiting.peek(), line.id];
  }

  let shown: ThreadLines | null = null;
  // A like changes posts, but not which are there.
  const lines = computed(() => {
    const [focal, ...below] = tree.value.filter(({ id }) => !waiting.value.includes(id));
    const next = focal ? { above: above.value.map(asNow), focal, below: withoutIdle(below.map(asNow), isIdle) } : null;
    return JSON.stringify(next) === JSON.stringify(shown) ? shown : (shown = next);
  });

  return {
    lines,
    waiting,
    state,
    more() {
      if (state.peek() === 'loading') return;
      const hasFailed = state.peek() instanceof ApiError;
      state.value = 'loading';
      if (hasFailed && end) inTurn(() => read(undefined, end));
      else inTurn(() => read(end));
    },
    add(reply) {
      if (isOwn(reply)) inTurn(() => void (tree.value = withReply(tree.peek(), { id: reply.id, parentId: reply.inReplyTo!.id })));
    },
    follow: (id) =>
      subscribe({
        query: threadChangesSubscription,
        variables: () => ({ id }),
        onNext({ change: { line } }) {
          if (!line) void loadParticipation(id);
          inTurn(() => (line ? batch(() => take(line)) : read(undefined, end)));
        },
      }),
  };
}

const isOwn = ({ author }: Post) => author.handle === viewer.peek()?.handle;

function storeLine({ post, ...line }: ThreadLine): Line {
  if (post) storePost(post);
  else if (line.deleted) postOf(line.id).value = null;
  return { ...line, absent: post === null };
}

/** With what the viewer has deleted, muted or blocked a moment ago. */
function asNow(line: Line): Line {
  if (line.absent) return line;
  const post = postOf(line.id).value;
  return { ...line, deleted: post === null, absent: post === null || isHidden(post.author.handle) };
}

/** Who mutes or blocks is not reminded of it. One line stands for deleted posts in a row. */
function isIdle({ absent = false, deleted, viewerMayUnhide }: Line, next: Line | undefined): boolean {
  return deleted ? next?.deleted === true : absent && !viewerMayUnhide;
}
