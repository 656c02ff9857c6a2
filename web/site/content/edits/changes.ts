import { subscribe } from '../../../base/live.ts';
import { mutate } from '../../model/mutate.ts';
import { postOf } from '../../model/posts.ts';
import type { Mutation, CommandInput } from '../../model/mutate.ts';
import type { PostContent } from '../../model/fragments.generated.ts';
import { postChangesSubscription } from './operations.generated.ts';

const idsPerSubscription = 100;
const subscriptionsMax = 10;

let watched: readonly string[] = [];
let ends: (() => void)[] = [];

/** Keeps these posts up to date, and no others. The server begins with what has changed lately, so nothing is missed in between. */
export function watchOnly(ids: readonly string[]): void {
  const before = ends;
  watched = ids.slice(-idsPerSubscription * subscriptionsMax);
  ends = [];
  for (let at = 0; at < watched.length; at += idsPerSubscription) {
    const some = watched.slice(at, at + idsPerSubscription);
    ends.push(subscribe({ query: postChangesSubscription, variables: () => ({ ids: some }), onNext: ({ post }) => take(post) }));
  }
  for (const end of before) end();
}

/** @throws {ApiError} */
export async function changePost<Input extends CommandInput>(
  mutation: Mutation<{ readonly post: PostContent | null }, Input>,
  input: NoInfer<Input>,
): Promise<void> {
  const { post } = await mutate(mutation, input);
  if (post) take(post);
}

/** Into the post itself, and into those that quote it. */
function take(content: PostContent): void {
  for (const known of [content.id, ...watched].map(postOf)) {
    const post = known.peek();
    if (post?.id === content.id) known.value = { ...post, ...content };
    else if (post?.quote?.post?.id === content.id)
      known.value = { ...post, quote: { ...post.quote, post: { ...post.quote.post, ...content } } };
  }
}
