import { userIdOf } from '../../events/ids.ts';
import { mentionedKeys } from '../../network/content/posts/details.ts';
import type { Context } from '../../network/model/context.ts';
import { withCurrentHandles, resolveNamesAmong } from '../../network/model/html/mentions.ts';
import type { UserRow } from '../../network/model/rows/user-row.ts';
import type { ResolvedName } from '../../network/model/values/resolved-names.ts';
import { awaitNonNull } from './pagination.ts';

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
