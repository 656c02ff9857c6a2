import { userIdOf } from '../../events/ids.ts';
import { mentionedKeys } from '../../network/content/posts/details.ts';
import type { Context } from '../../network/model/context.ts';
import { withCurrentHandles, resolveNamesAmong } from '../../network/model/html/mentions.ts';
import type { PostRow } from '../../network/model/rows/post-row.ts';
import { localNamesIn } from '../../network/model/values/names-in-text.ts';
import { resolveNames } from '../../network/content/posts/mentions.ts';
import { longestPostText } from '../../network/content/posts/text-rules.ts';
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
export async function refuseOutdatedNames(text: string, parent: PostRow, context: Context): Promise<void> {
  const participants = [parent.author, ...(await loadVisibleNamedUsers(parent, context))].filter(({ key }) => key !== undefined);
  if (participants.length === 0 || text.length > longestPostText) return;
  const [former, { resolvedNames }] = await Promise.all([
    resolveNamesAmong(context.services, text, participants),
    resolveNames(context, text),
  ]);
  const names = localNamesIn(text);
  const mentioned = names.map((name) => keyOfName(name, resolvedNames));
  for (const [index, name] of names.entries()) {
    const meant = participants.find((user) => keyOf(user) === keyOfName(name, former));
    if (meant && mentioned[index] && !mentioned.includes(keyOf(meant)))
      throw invalid(`@${name} now belongs to another account. Write @${meant.handle} instead or, to mention both, add it.`);
  }
}
