import type { Handle } from '../../platform/handle.ts';
import type { UserId } from '../../events/ids.ts';
import { normalizeHandle } from '../../text/handles.ts';
import { parsePostId } from './post-id.ts';
import { userIdOf } from '../../events/ids.ts';
import type { PostRow } from './post-row.ts';
import type { Context } from './context.ts';
import { loadOrWait } from './read-your-writes.ts';

/** Parses a handle leniently, in the forms that users type or paste. */
export function parseHandleInput(input: string): Handle | undefined {
  return normalizeHandle(input) as Handle | undefined;
}

// An actor has no data about other users, so the gateway looks up a command's target before sending the command.

/** Returns undefined if no active account has the handle. */
export async function findUserId(input: string, context: Context): Promise<UserId | undefined> {
  const handle = parseHandleInput(input);
  const userId = handle && userIdOf(handle, context.services.namespace);
  return userId && (await loadOrWait(context, context.loaders.users, userId))?.id;
}

/** Returns undefined if the post does not exist or the viewer may not see it. */
export async function findPost(id: string, context: Context): Promise<PostRow | undefined> {
  const postId = parsePostId(id);
  return (postId && (await loadOrWait(context, context.loaders.posts, postId))) ?? undefined;
}
