import type { TrackedMessage, NumberRange } from './store.ts';
import type { Context } from '../../model/context.ts';

/** Filters out posts that are deleted or hidden from the viewer. */
export async function visibleTo(
  { loaders }: Pick<Context, 'loaders'>,
  messages: readonly TrackedMessage[],
): Promise<readonly TrackedMessage[]> {
  const posts = await Promise.all(messages.map(async ({ postId }) => (postId === null ? null : loaders.posts.load(postId))));
  return messages.filter(({ postId }, index) => postId === null || posts[index] !== null);
}

/** Keeps reading until it has `range.count` visible messages or reaches the end. */
export async function readVisible(context: Context, tracker: string, range: NumberRange): Promise<readonly TrackedMessage[]> {
  const { trackers: store } = context.services;
  let found: readonly TrackedMessage[] = [];
  for (let rest = range; ;) {
    const messages = await store.messages(tracker, rest);
    const shown = await visibleTo(context, messages);
    found = range.take === 'first' ? [...found, ...shown] : [...shown, ...found];
    if (messages.length < rest.count || found.length >= range.count) break;
    const last = (range.take === 'first' ? messages.at(-1) : messages[0])!.number;
    rest = range.take === 'first' ? { ...range, after: last } : { ...range, before: last };
  }
  return range.take === 'first' ? found.slice(0, range.count) : found.slice(-range.count);
}
