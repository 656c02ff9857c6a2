import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import { execute } from '../../base/api.ts';
import { storeUser } from './users.ts';
import type { Post } from './fragments.generated.ts';
import { postQuery } from './operations.generated.ts';

/** A post stands here once, however many lists show it: a like shows everywhere. Null: it is not known, or was deleted. */
const posts = new Map<string, Signal<Post | null>>();
const deleted = new Set<string>();
const idsOfPaths = new Map<string, string>();

export function storePost(post: Post): void {
  if (deleted.has(post.id)) return;
  postOf(post.id).value = post;
  idsOfPaths.set(pathOfPost(post), post.id);
  storeUser(post.author);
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
export async function refreshPost(id: string): Promise<boolean> {
  try {
    const { post } = await execute(postQuery, { id });
    if (post) storePost(post);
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

export function clearPosts(): void {
  posts.clear();
  idsOfPaths.clear();
}

export function updatePost(id: string, to: Partial<Post>): void {
  const known = postOf(id);
  if (known.peek()) known.value = { ...known.peek()!, ...to };
}

/** The last answer that was written here or that one was told of: the thread in view takes it in. */
export const latestReply = signal<Post | null>(null);

/** Those of the thread that is shown. */
export const postsInView = signal<readonly string[]>([]);

const counted = new Set<string>();

export function recordReply(reply: Post): void {
  if (counted.has(reply.id)) return;
  counted.add(reply.id);
  const { id } = reply.inReplyTo!;
  const parent = postOf(id).peek();
  if (parent) updatePost(id, { replyCount: parent.replyCount + 1 });
  latestReply.value = reply;
}
