import type { ApiError } from '../../../base/api.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate, type Mutation } from '../../model/mutate.ts';
import { cachedPost, updatePost } from '../../model/posts.ts';
import type { Post } from '../../model/fragments.generated.ts';
import { heart, withViewerReaction } from './like-state.ts';
import {
  unlikeMutation,
  undoRepostMutation,
  repostMutation,
  removeBookmarkMutation,
  likeMutation,
  bookmarkMutation,
  type LikeInput,
} from './operations.generated.ts';

const toggles = {
  repost: { on: repostMutation, off: undoRepostMutation, flag: 'viewerReposted', count: 'repostCount' },
  bookmark: { on: bookmarkMutation, off: removeBookmarkMutation, flag: 'viewerBookmarked', count: undefined },
} as const;

export type Reaction = keyof typeof toggles | 'like';

/** The latest request for each post and reaction. Requests are chained so that they arrive in the order of the clicks. */
const inFlight = new Map<string, Promise<void>>();

/** Whether the server has yet to confirm a reaction that is already shown. */
export const isReacting = (reaction: Reaction, id: string): boolean => inFlight.has(`${reaction} ${id}`);

/** Toggles a reaction. With `emoji`, a like that has another one gets this instead. */
export function react(reaction: Reaction, id: string, emoji?: string): void {
  const post = cachedPost(id).peek();
  if (!post) return;
  if (reaction === 'like') {
    const before = post.viewerReaction;
    const isOn = !before || (emoji ?? before) !== before;
    const change = (current: Post, isDone: boolean) => withViewerReaction(current, isDone ? (isOn ? (emoji ?? heart) : null) : before);
    return send(reaction, isOn ? likeMutation : unlikeMutation, { id, ...(isOn && emoji && { emoji }) }, change);
  }
  const { on, off, flag, count } = toggles[reaction];
  const isOn = !post[flag];
  send(reaction, isOn ? on : off, { id }, (current, isDone) => {
    const state = isDone === isOn;
    return current[flag] === state ? {} : { [flag]: state, ...(count && { [count]: Math.max(0, current[count] + (state ? 1 : -1)) }) };
  });
}

/** Shows the change optimistically, and rolls it back if the request fails. */
function send(
  reaction: Reaction,
  mutation: Mutation<{ post: Partial<Post> | null }, LikeInput>,
  input: LikeInput,
  change: (current: Post, isDone: boolean) => Partial<Post>,
): void {
  const { id } = input;
  const show = (isDone: boolean) => {
    const current = cachedPost(id).peek();
    if (current) updatePost(id, change(current, isDone));
  };
  show(true);
  const key = `${reaction} ${id}`;
  const sending = (inFlight.get(key) ?? Promise.resolve()).then(async () => {
    try {
      const { post: now } = await mutate(mutation, input);
      if (now && inFlight.get(key) === sending) updatePost(id, now);
    } catch (error) {
      show(false);
      showToast((error as ApiError).message);
    }
    if (inFlight.get(key) === sending) inFlight.delete(key);
  });
  inFlight.set(key, sending);
}
