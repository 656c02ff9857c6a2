import type { Handle } from '../../platform/handle.ts';
import type { UserId } from '../../events/ids.ts';
import { handleMeantBy } from '../../text/handles.ts';
import { parsePostId } from './post-id.ts';
import { userIdOf } from '../../events/ids.ts';
import type { PostRow } from './post-row.ts';
import type { Context } from './context.ts';
import { loadOrWait } from './read-your-writes.ts';

/** A handle as people type and paste it. */
export function readHandle(typed: string): Handle | undefined {
  return handleMeantBy(typed) as Handle | undefined;
}

// What a command is about is looked up before it is sent: actors know nothing of other users.

/** The user with a handle, as somebody typed it; undefined when there is none. */
export async function findOther(typed: string, context: Context): Promise<UserId | undefined> {
  const handle = readHandle(typed);
  const userId = handle && userIdOf(handle, context.services.namespace);
  return userId && (await loadOrWait(context, context.loaders.users, userId))?.id;
}

/** The post with an id; undefined when there is none, or none that the viewer may see. */
export async function findPost(id: string, context: Context): Promise<PostRow | undefined> {
  const postId = parsePostId(id);
  return (postId && (await loadOrWait(context, context.loaders.posts, postId))) ?? undefined;
}
