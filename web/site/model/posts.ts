import { signal, type Signal } from '@preact/signals';
import { execute } from '../../base/api.ts';
import { renameListeners, storeUser } from './users.ts';
import type { Post } from './fragments.generated.ts';
import { postQuery } from './operations.generated.ts';

/** In a channel, some queries and subscriptions also state the size of a post's thread, and whether it is locked. */
export type StoredPost = Post & { readonly threadActivity?: { readonly replyCount: number; readonly isLocked?: boolean } | null };

/** Each post is stored once, so a change appears in every list. The value is null for unknown and deleted posts. */
const posts = new Map<string, Signal<StoredPost | null>>();
const deleted = new Set<string>();
const idsByPath = new Map<string, string>();

export function storePost(post: StoredPost): void {
  if (deleted.has(post.id)) return;
  const cached = cachedPost(post.id);
  cached.value = { threadActivity: cached.peek()?.threadActivity ?? null, ...post };
  idsByPath.set(postPath(post), post.id);
  storeUser(post.author);
}

renameListeners.add((id, handle) => {
  const written = [...posts.values()].flatMap((cached) => (cached.peek()?.author.id === id ? cached.peek()! : []));
  // Reloading one post reveals the new handle, which then reaches the others.
  if (handle === undefined) return void (written[0] && refreshPost(written[0].id));
  for (const post of written)
    updatePost(post.id, { author: { ...post.author, handle }, url: post.url.replace(`/@${post.author.handle}/`, `/@${handle}/`) });
});

/** Prevents a late response from bringing a deleted post back. */
export function markDeleted(id: string): void {
  deleted.add(id);
}

export function cachedPost(id: string): Signal<StoredPost | null> {
  let cached = posts.get(id);
  if (cached === undefined) posts.set(id, (cached = signal(null)));
  return cached;
}

/** Reloads a post and returns whether it still exists. If the request fails, it is assumed to exist. */
export async function refreshPost(id: string): Promise<boolean> {
  try {
    const { post } = await execute(postQuery, { id });
    if (post) storePost(post);
    return post !== null;
  } catch {
    return true;
  }
}

/** Returns `/@HANDLE/NUMBER`, regardless of the gateway's public URL. */
export function postPath({ url }: Pick<Post, 'url'>): string {
  return url.slice(url.lastIndexOf('/@'));
}

export function idAtPath(path: string): string | undefined {
  return idsByPath.get(path);
}

export const cachedPosts = (): Iterable<Signal<Post | null>> => posts.values();

export function clearPosts(): void {
  posts.clear();
  idsByPath.clear();
}

export function updatePost(id: string, changes: Partial<StoredPost>): void {
  const cached = cachedPost(id);
  if (cached.peek()) cached.value = { ...cached.peek()!, ...changes };
}

/** Changes what is known about the thread of a post in a channel. */
export function updateThreadActivity(id: string, changes: Partial<NonNullable<StoredPost['threadActivity']>>): void {
  const post = cachedPost(id).peek();
  if (post?.channel) updatePost(id, { threadActivity: { replyCount: post.replyCount, ...post.threadActivity, ...changes } });
}

/** The latest reply that the viewer wrote or was notified about. The open thread watches it. */
export const latestReply = signal<Post | null>(null);

/** The ids of the posts in the open thread. */
export const postsInView = signal<readonly string[]>([]);

/** The ids of the posts that each open subscription keeps up to date. */
export const watchedBatches = new Set<readonly string[]>();

const counted = new Set<string>();

export function recordReply(reply: Post): void {
  if (counted.has(reply.id)) return;
  counted.add(reply.id);
  const { id } = reply.inReplyTo!;
  const parent = cachedPost(id).peek();
  const isWatched = [...watchedBatches].some((ids) => ids.includes(id));
  // The count that a subscription or another server has stated may include the reply already.
  if (parent && !isWatched && !(parent.remote && reply.remote)) updatePost(id, { replyCount: parent.replyCount + 1 });
  latestReply.value = reply;
}
