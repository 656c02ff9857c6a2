import type { ApiError } from '../../../base/api.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate, type Mutation } from '../../model/mutate.ts';
import { cachedPost, updatePost } from '../../model/posts.ts';
import type { Post } from '../../model/fragments.generated.ts';
import {
  unlikeMutation,
  undoRepostMutation,
  repostMutation,
  removeBookmarkMutation,
  likeMutation,
  bookmarkMutation,
  type LikeInput,
} from './operations.generated.ts';

const reactions = {
  like: { on: likeMutation, off: unlikeMutation, flag: 'viewerLikes', count: 'likeCount' },
  repost: { on: repostMutation, off: undoRepostMutation, flag: 'viewerReposted', count: 'repostCount' },
  bookmark: { on: bookmarkMutation, off: removeBookmarkMutation, flag: 'viewerBookmarked', count: undefined },
} as const;

export type Reaction = keyof typeof reactions;

/** The latest request for each post and reaction. Requests are chained so that they arrive in the order of the clicks. */
const inFlight = new Map<string, Promise<void>>();

/** Whether the server has yet to confirm a reaction that is already shown. */
export const isReacting = (reaction: Reaction, id: string): boolean => inFlight.has(`${reaction} ${id}`);

/** Toggles a reaction optimistically, and rolls it back if the request fails. */
export function react(reaction: Reaction, id: string): void {
  const { on, off, flag, count } = reactions[reaction];
  const post = cachedPost(id).peek();
  if (!post) return;
  const isOn = !post[flag];
  const flip = (state: boolean) => {
    const current = cachedPost(id).peek();
    if (!current || current[flag] === state) return;
    updatePost(id, { [flag]: state, ...(count && { [count]: Math.max(0, current[count] + (state ? 1 : -1)) }) });
  };
  flip(isOn);
  const key = `${reaction} ${id}`;
  const sending = (inFlight.get(key) ?? Promise.resolve()).then(async () => {
    try {
      const mutation: Mutation<{ post: Partial<Post> | null }, LikeInput> = isOn ? on : off;
      const { post: now } = await mutate(mutation, { id });
      if (now && inFlight.get(key) === sending) updatePost(id, now);
    } catch (error) {
      flip(!isOn);
      showToast((error as ApiError).message);
    }
    if (inFlight.get(key) === sending) inFlight.delete(key);
  });
  inFlight.set(key, sending);
}
