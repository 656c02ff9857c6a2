import type { Handle, UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';
import { handleMeantBy } from '../../../text/handles.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { checkStorable } from '../../model/payloads.ts';
import { parsePostId } from '../../content/posts/events.ts';
import { userIdOf } from '../../../events/ids.ts';
import type { PostRow } from '../../model/rows.ts';
import type { Context } from '../../model/context.ts';
import { loadOrWait } from '../../model/context.ts';

/** Line breaks, other controls, and what changes the direction of text: a name must not affect the text beside it. */
const unfitForName = /[\p{Cc}\p{Zl}\p{Zp}\u202A-\u202E\u2066-\u2069]/u;

/** A handle as people type and paste it. */
export function readHandle(typed: string): Handle | undefined {
  return handleMeantBy(typed) as Handle | undefined;
}

/** What a user says of themselves, without space around it; it may be empty. @throws BAD_USER_INPUT */
export function parseBio(text: string): string {
  checkStorable(text, 'bio');
  const bio = text.trim();
  if (Buffer.byteLength(bio) > limits.bioBytesMax || hasMoreGraphemes(bio, limits.bioGraphemesMax)) {
    throw badUserInput(`A bio has at most ${limits.bioGraphemesMax} characters, and ${limits.bioBytesMax} bytes.`);
  }
  return bio;
}

/** A name to show, without space around it. Undefined for one that shows nothing. @throws BAD_USER_INPUT */
export function parseName(text: string): string | undefined {
  checkStorable(text, 'name');
  const name = text.trim();
  if (unfitForName.test(name)) throw badUserInput('A name is one line without control characters.');
  if (Buffer.byteLength(name) > limits.nameBytesMax || hasMoreGraphemes(name, limits.nameGraphemesMax)) {
    throw badUserInput(`A name has at most ${limits.nameGraphemesMax} characters, and ${limits.nameBytesMax} bytes.`);
  }
  return isVisible(name) ? name : undefined;
}

// What a command is about is looked up before it is sent: actors know nothing of other users.

/** The user with a handle, as somebody typed it; undefined when there is none. */
export async function findOther(typed: string, context: Context): Promise<UserId | undefined> {
  const handle = readHandle(typed);
  const userId = handle && userIdOf(handle, context.services.namespace);
  return userId !== undefined && (await loadOrWait(context, context.loaders.users, userId)) !== null ? userId : undefined;
}

/** The post with an id; undefined when there is none, or none that the viewer may see. */
export async function findPost(id: string, context: Context): Promise<PostRow | undefined> {
  const postId = parsePostId(id);
  return (postId && (await loadOrWait(context, context.loaders.posts, postId))) ?? undefined;
}
