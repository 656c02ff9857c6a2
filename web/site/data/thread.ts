import { batch, computed, signal } from '@preact/signals';
import type { ReadonlySignal } from '@preact/signals';
import { ApiError, ask } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { withAnswer, withoutHidden } from './answers.ts';
import { queries } from './documents.ts';
import { isHidden } from './people.ts';
import { keepPost, postOf } from './posts.ts';
import type { Post } from './types.ts';

/** Answers that are asked for at a time. */
const answers = 300;

export interface ThreadPosts {
  readonly id: string;
  /** What the post answers, the first one on top. */
  readonly above: readonly string[];
  /** Its answers, depth first. */
  readonly below: readonly string[];
}

/** One post, with what it answers and what answers it. */
export interface Thread {
  readonly posts: ReadonlySignal<ThreadPosts | null>;
  /** An error: loading stopped, and `more()` tries again. */
  readonly state: ReadonlySignal<'loading' | 'more' | 'end' | ApiError>;
  /** Reads the post and its first answers, or those that come after the ones shown. */
  more(): Promise<void>;
  /** Takes in an answer to one of its posts. */
  add(answer: Post): void;
}

/** Those of the thread that is shown. */
export const postsInView = signal<readonly string[]>([]);

interface Answer {
  readonly postByUrl: (Post & { readonly ancestors: readonly Post[]; readonly thread: readonly Post[] }) | null;
}

export function createThread(path: string): Thread {
  const all = signal<ThreadPosts | null>(null);
  const state = signal<'loading' | 'more' | 'end' | ApiError>('more');
  let shown: ThreadPosts | null = null;
  // A like changes posts, but not which are there.
  const posts = computed(() => {
    const next = all.value && shownOf(all.value);
    return JSON.stringify(next) === JSON.stringify(shown) ? shown : (shown = next);
  });
  /** What came by itself since does not count. */
  let read = 0;

  async function load(): Promise<void> {
    const isFirst = all.peek() === null;
    const { postByUrl } = await ask<Answer>(isFirst ? queries.thread : queries.moreAnswers, { url: path, answers, ...(!isFirst && { skip: read }) });
    if (!postByUrl) throw new ApiError(t("This post is gone, or never was"), 'NOT_FOUND');
    const { ancestors = [], thread, ...post } = postByUrl;
    read += thread.length;
    const { id, above, below } = all.peek() ?? { id: post.id, above: ancestors.map((each) => each.id), below: [] };
    batch(() => {
      for (const each of [...(isFirst ? [post] : []), ...ancestors, ...thread]) keepPost(each);
      // What came by itself may have its place among those that were read now.
      const added = new Set(thread.map((each) => each.id));
      all.value = { id, above, below: [...below.filter((each) => !added.has(each)), ...added] };
      state.value = thread.length < answers ? 'end' : 'more';
    });
  }

  return {
    posts,
    state,
    async more() {
      if (state.peek() === 'loading') return;
      state.value = 'loading';
      await load().catch((error: unknown) => (state.value = error as ApiError));
    },
    add({ id, inReplyTo }) {
      const known = all.peek();
      if (!known || !inReplyTo) return;
      const [, ...below] = withAnswer([known.id, ...known.below], id, inReplyTo.id, parentOf);
      if (below.length > known.below.length) all.value = { ...known, below };
    },
  };
}

const parentOf = (id: string) => postOf(id).value?.inReplyTo?.id;

/** Deleted, or by somebody who is hidden. */
function isGone(id: string): boolean {
  const post = postOf(id).value;
  return post === null || isHidden(post.author.handle);
}

/** As the API answers when it is asked again. */
function shownOf({ id, above, below }: ThreadPosts): ThreadPosts {
  return { id, above: above.slice(above.findLastIndex(isGone) + 1), below: withoutHidden(below, isGone, parentOf) };
}
