import type { Handle } from '../../platform/handle.ts';
import { normalizeHandle } from '../../text/handles.ts';
import { parsePostId } from './post-id.ts';
import { userIdOf, type UserId } from '../../events/ids.ts';
import type { PostRow } from './post-row.ts';
import type { Context } from './context.ts';
import { loadOrWait } from './read-your-writes.ts';
import { normalizeAddress, isRemoteHandle } from '../../text/addresses.ts';

/** Parses a local handle leniently, in the forms that users type or paste. */
export function parseHandleInput(input: string): Handle | undefined {
  return normalizeHandle(input) as Handle | undefined;
}

/** Also accepts `name@host`. Never use it to log in or to sign up. */
export function parseAccountInput(input: string, publicUrl?: string): Handle | undefined {
  const handle = normalizeHandle(input) ?? normalizeAddress(input);
  const [name, host] = handle?.split('@') ?? [];
  return host && publicUrl && host === new URL(publicUrl).host ? parseHandleInput(name!) : (handle as Handle | undefined);
}

// An actor has no data about other users, so the gateway looks up a command's target before sending the command.

/** Returns undefined if no active account has the handle. */
export async function findUserId(input: string, context: Context): Promise<UserId | undefined> {
  const handle = parseAccountInput(input, context.services.publicUrl);
  const userId = handle && userIdOf(handle, context.services.namespace);
  return userId && (await loadOrWait(context, context.loaders.users, userId))?.id;
}

/** Like `findUserId`, but also looks for an unknown `name@host` on its server. */
export async function findOrFetchUserId(input: string, context: Context): Promise<UserId | undefined> {
  const { fediverse, publicUrl } = context.services;
  const handle = fediverse && parseAccountInput(input, publicUrl);
  return handle && isRemoteHandle(handle) ? (await fediverse.findAccount(context, handle))?.id : findUserId(input, context);
}

/** Returns undefined if the post does not exist or the viewer may not see it. */
export async function findPost(id: string, context: Context): Promise<PostRow | undefined> {
  const postId = parsePostId(id);
  return (postId && (await loadOrWait(context, context.loaders.posts, postId))) ?? undefined;
}
