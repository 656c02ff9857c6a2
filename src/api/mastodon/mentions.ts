import { userIdOf } from '../../events/ids.ts';
import { mentionedKeys } from '../../network/content/posts/details.ts';
import type { Context } from '../../network/model/context.ts';
import { withCurrentHandles, resolveNamesAmong } from '../../network/model/html/mentions.ts';
import type { PostRow } from '../../network/model/rows/post-row.ts';
import { localNamesIn } from '../../network/model/values/names-in-text.ts';
import { resolveNames } from '../../network/content/posts/mentions.ts';
import { longestPostText } from '../../network/content/posts/text-rules.ts';
import { normalizeText } from '../../network/content/posts/input.ts';
import { isTakenAfter } from '../../network/identity/handles/queries.ts';
import { keyOf, type UserRow } from '../../network/model/rows/user-row.ts';
import { keyOfName, type ResolvedName } from '../../network/model/values/resolved-names.ts';
import { awaitNonNull } from './pagination.ts';
import { invalid } from './transport/errors.ts';

// An app gets the same source text for an edit and for a redraft. A redraft is a new post, whose names mean whoever has them now, so the
// source has the current handles.

export interface StoredText {
  readonly text: string;
  /** They replace the mentions in the text. */
  readonly mentions?: readonly string[] | undefined;
  readonly resolvedNames?: readonly ResolvedName[] | undefined;
}

/** The active users whom a text mentions. */
export function loadNamedUsers(stored: StoredText, { loaders, services }: Context): Promise<UserRow[]> {
  return awaitNonNull(mentionedKeys(stored).map((key) => loaders.users.load(userIdOf(key, services.namespace))));
}

/** The text of the viewer's own post, for an app's editor. */
export async function toSourceText(stored: StoredText, context: Context): Promise<string> {
  return withCurrentHandles(stored.text, await loadVisibleNamedUsers(stored, context), stored.resolvedNames);
}

/** Like `toSourceText`, for a direct message. */
export async function toMessageSourceText(text: string, recipients: readonly UserRow[], { services }: Context): Promise<string> {
  return withCurrentHandles(text, recipients, await resolveNamesAmong(services, text, recipients));
}

/** Like `loadNamedUsers`, without those who block the viewer, because that would reveal their new handles. */
export async function loadVisibleNamedUsers(stored: StoredText, context: Context): Promise<UserRow[]> {
  const users = await loadNamedUsers(stored, context);
  return awaitNonNull(users.map(async (user) => ((await context.loaders.relations.load(user.id)).blockedBy ? null : user)));
}

/**
 * An app begins a reply with the names in its own copy of the parent, and one of them may have passed to another account since.
 * @throws {MastodonError} if the text has such a name, and does not mention its former holder.
 */
export async function refuseOutdatedNames(input: string, parent: PostRow, context: Context): Promise<void> {
  const { services, viewerId } = context;
  const named = [parent.author, ...(await loadVisibleNamedUsers(parent, context))];
  const renamed = named.filter(({ id, key }) => key !== undefined && id !== viewerId);
  if (renamed.length === 0 || input.length > longestPostText) return;
  const text = await normalizeText(input, context);
  const [former, { resolvedNames }] = await Promise.all([resolveNamesAmong(services, text, renamed), resolveNames(context, text)]);
  const names = localNamesIn(text);
  const mentioned = names.map((name) => keyOfName(name, resolvedNames));
  for (const [index, name] of names.entries()) {
    const [meant, holder] = [renamed.find((user) => keyOf(user) === keyOfName(name, former)), mentioned[index]];
    if (!meant || !holder || mentioned.includes(keyOf(meant)) || userIdOf(holder, services.namespace) === viewerId) continue;
    if (await isTakenAfter(services, name, parent.position))
      throw invalid(`@${name} now belongs to another account. Write @${meant.handle} instead, or add @${meant.handle} to mention both.`);
  }
}
