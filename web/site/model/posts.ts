import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import { ask } from '../../base/api.ts';
import { keepPerson } from './users.ts';
import type { Post } from './fragments.generated.ts';
import { postQuery } from './operations.generated.ts';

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

/** Prevents a late response from bringing a deleted post back. */
export function markDeleted(id: string): void {
  deleted.add(id);
}

export function postOf(id: string): Signal<Post | null> {
  let known = posts.get(id);
  if (known === undefined) posts.set(id, (known = signal(null)));
  return known;
}

/** Asks the server again. Without an answer, it counts as there. */
export async function isThere(id: string): Promise<boolean> {
  try {
    const { post } = await ask(postQuery, { id });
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

export function updatePost(id: string, to: Partial<Post>): void {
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
  if (answered) updatePost(id, { replyCount: answered.replyCount + 1 });
  latestAnswer.value = answer;
}
