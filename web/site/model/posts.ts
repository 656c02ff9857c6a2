import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import { ask } from '../../base/api.ts';
import type { ApiError } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { say } from '../../ui/toast.tsx';
import { mutations, queries } from './documents.ts';
import { mutate } from './mutate.ts';
import { keepPerson } from './users.ts';
import type { Post } from './types.ts';

/** A post stands here once, however many lists show it: a like shows everywhere. Null: it is not known, or was deleted. */
const posts = new Map<string, Signal<Post | null>>();
const deleted = new Set<string>();
const idsOfPaths = new Map<string, string>();

export function keepPost(post: Post): void {
  if (deleted.has(post.id)) return;
  postOf(post.id).value = post;
  idsOfPaths.set(pathOfPost(post), post.id);
  keepPerson(post.author);
}

export function postOf(id: string): Signal<Post | null> {
  let known = posts.get(id);
  if (known === undefined) posts.set(id, (known = signal(null)));
  return known;
}

/** Asks the server again. Without an answer, it counts as there. */
export async function isThere(id: string): Promise<boolean> {
  try {
    const { post } = await ask<{ post: Post | null }>(queries.post, { id });
    if (post) keepPost(post);
    return post !== null;
  } catch {
    return true;
  }
}

/** `/@HANDLE/NUMBER`, whatever the gateway takes for its own address. */
export function pathOfPost({ url }: Pick<Post, 'url'>): string {
  return url.slice(url.lastIndexOf('/@'));
}

export function idAtPath(path: string): string | undefined {
  return idsOfPaths.get(path);
}

export function forgetPosts(): void {
  posts.clear();
  idsOfPaths.clear();
}

function change(id: string, to: Partial<Post>): void {
  const known = postOf(id);
  if (known.peek()) known.value = { ...known.peek()!, ...to };
}

/** The last answer that was written here or that one was told of: the thread in view takes it in. */
export const latestAnswer = signal<Post | null>(null);

/** Those of the thread that is shown. */
export const postsInView = signal<readonly string[]>([]);

const counted = new Set<string>();

export function takeAnswer(answer: Post): void {
  if (counted.has(answer.id)) return;
  counted.add(answer.id);
  const { id } = answer.inReplyTo!;
  const answered = postOf(id).peek();
  if (answered) change(id, { replyCount: answered.replyCount + 1 });
  latestAnswer.value = answer;
}

const reactions = {
  like: { on: mutations.like, off: mutations.unlike, flag: 'viewerLikes', count: 'likeCount' },
  repost: { on: mutations.repost, off: mutations.undoRepost, flag: 'viewerReposted', count: 'repostCount' },
  bookmark: { on: mutations.bookmark, off: mutations.removeBookmark, flag: 'viewerBookmarked', count: undefined },
} as const;

export type Reaction = keyof typeof reactions;

/** Of each post and reaction, the last one under way: they reach the server in the order of the clicks. */
const underWay = new Map<string, Promise<void>>();

/** Shows at once, and is taken back if the server refuses. */
export function react(reaction: Reaction, id: string): void {
  const { on, off, flag, count } = reactions[reaction];
  const post = postOf(id).peek();
  if (!post) return;
  const isOn = !post[flag];
  const flip = (state: boolean) => {
    const current = postOf(id).peek();
    if (!current || current[flag] === state) return;
    change(id, { [flag]: state, ...(count && { [count]: Math.max(0, current[count] + (state ? 1 : -1)) }) });
  };
  flip(isOn);
  const key = `${reaction} ${id}`;
  const sending = (underWay.get(key) ?? Promise.resolve()).then(async () => {
    try {
      const { post: now } = await mutate<{ post: Partial<Post> | null }>(isOn ? on : off, { id });
      if (now && underWay.get(key) === sending) change(id, now);
    } catch (error) {
      flip(!isOn);
      say((error as ApiError).message);
    }
  });
  underWay.set(key, sending);
}

export async function deletePost(id: string): Promise<void> {
  const known = postOf(id);
  const post = known.peek();
  known.value = null;
  try {
    await mutate(mutations.deletePost, { id });
    deleted.add(id);
    say(t('Deleted.'));
  } catch (error) {
    known.value = post;
    say((error as ApiError).message);
  }
}
