import { subscribe } from '../../../base/live.ts';
import { mutate, type Mutation, type CommandInput } from '../../model/mutate.ts';
import { cachedPost } from '../../model/posts.ts';
import type { PostContent } from '../../model/fragments.generated.ts';
import { postChangesSubscription } from './operations.generated.ts';

const idsPerSubscription = 100;
const subscriptionsMax = 10;

let watched: readonly string[] = [];
let unsubscribers: (() => void)[] = [];

/** Replaces the set of posts that are kept up to date. The server first sends recent changes, so resubscribing misses nothing. */
export function setWatchedPosts(ids: readonly string[]): void {
  const before = unsubscribers;
  watched = ids.slice(-idsPerSubscription * subscriptionsMax);
  unsubscribers = [];
  for (let at = 0; at < watched.length; at += idsPerSubscription) {
    const batch = watched.slice(at, at + idsPerSubscription);
    unsubscribers.push(
      subscribe({ query: postChangesSubscription, variables: () => ({ ids: batch }), onNext: ({ post }) => applyChange(post) }),
    );
  }
  for (const unsubscribe of before) unsubscribe();
}

/** @throws {ApiError} */
export async function changePost<Input extends CommandInput>(
  mutation: Mutation<{ readonly post: PostContent | null }, Input>,
  input: NoInfer<Input>,
): Promise<void> {
  const { post } = await mutate(mutation, input);
  if (post) applyChange(post);
}

/** Updates the post and the posts that quote it. */
function applyChange(content: PostContent): void {
  for (const cached of [content.id, ...watched].map(cachedPost)) {
    const post = cached.peek();
    if (post?.id === content.id) cached.value = { ...post, ...content };
    else if (post?.quote?.post?.id === content.id)
      cached.value = { ...post, quote: { ...post.quote, post: { ...post.quote.post, ...content } } };
  }
}
