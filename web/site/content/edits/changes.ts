import { batch } from '@preact/signals';
import { batchIds } from '../../../../client/src/id-batches.ts';
import { watchedPostsMax } from '../../../../client/src/limits.ts';
import { subscribe } from '../../../base/live.ts';
import { mutate, type Mutation, type CommandInput } from '../../model/mutate.ts';
import { cachedPost, updatePost, watchedBatches } from '../../model/posts.ts';
import { cachedUser } from '../../model/users.ts';
import type { PostContent } from '../../model/fragments.generated.ts';
import { isReacting } from '../reactions/react.ts';
import { postStatesSubscription, type PostStatesSubscription } from './operations.generated.ts';

const setIds = batchIds((ids) => {
  watchedBatches.add(ids);
  const unsubscribe = subscribe({
    query: postStatesSubscription,
    variables: () => ({ ids }),
    onNext: ({ states }) => batch(() => states.forEach(applyState)),
  });
  return () => {
    watchedBatches.delete(ids);
    unsubscribe();
  };
});

/** Replaces the set of posts that are kept up to date. The server first sends their current state, so nothing is missed. */
export function setWatchedPosts(ids: readonly string[]): void {
  setIds(ids.slice(-watchedPostsMax));
}

/** @throws {ApiError} */
export async function changePost<Input extends CommandInput>(
  mutation: Mutation<{ readonly post: PostContent | null }, Input>,
  input: NoInfer<Input>,
): Promise<void> {
  const { post } = await mutate(mutation, input);
  if (!post) return;
  updatePost(post.id, post);
  updateQuotesOf(post.id, post);
}

function applyState({ id, post }: PostStatesSubscription['states'][number]): void {
  updateQuotesOf(id, post);
  const known = cachedPost(id).peek();
  if (!known) return;
  if (!post) {
    // The viewer's own block already hides the post, and unblocking shows it again.
    if (!cachedUser(known.author.handle).peek()?.viewerBlocks) cachedPost(id).value = null;
    return;
  }
  const { likeCount, reactions, viewerReaction, repostCount, viewerReposted, media } = known;
  const next = {
    ...known,
    ...post,
    ...(isReacting('like', id) && { likeCount, reactions, viewerReaction }),
    ...(isReacting('repost', id) && { repostCount, viewerReposted }),
    // A URL with a new signature would restart a video.
    ...(withoutSignatures(media) === withoutSignatures(post.media) && { media }),
  };
  if (JSON.stringify(next) !== JSON.stringify(known)) cachedPost(id).value = next;
}

const withoutSignatures = (media: PostContent['media']): string =>
  JSON.stringify(media, (key, value: unknown) => (/url$/i.test(key) && typeof value === 'string' ? value.split('?')[0] : value));

function updateQuotesOf(id: string, content: PostContent | null): void {
  for (const quotingId of [...watchedBatches].flat()) {
    const quote = cachedPost(quotingId).peek()?.quote;
    if (quote?.post?.id === id) updatePost(quotingId, { quote: { ...quote, post: content && { ...quote.post, ...content } } });
  }
}
