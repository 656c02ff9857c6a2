import { limits } from '../../../config/limits.ts';
import type { AccountKey, Handle } from '../../../platform/handle.ts';
import { handlesIn, isRemoteHandle } from '../../../text/addresses.ts';
import { checkFederates } from '../../identity/privacy/reach.ts';
import type { Context } from '../../model/context.ts';
import type { PostDetails } from './details.ts';
import { longestPostText } from './text-rules.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { resolveUserId, findRegistered } from '../../model/lookups.ts';
import { fail, type Result } from '../../model/result.ts';
import type { PostChannel } from '../../model/values/channel.ts';
import { findHolder } from '../../model/handle-holders.ts';
import { keyOfName } from '../../model/values/resolved-names.ts';
import { keepingNames, localNamesIn, toResolvedNames, type FindKey } from '../../model/values/names-in-text.ts';

/** A text with what its names stand for. */
export interface NamedText extends Pick<PostDetails, 'resolvedNames'> {
  readonly text: string;
}

/**
 * Returns `details.mentions` for a post whose author lists the mentioned users, by id or handle. Suspended and deleted users stay in the
 * list without any effect, so that a retry still succeeds.
 * @throws BAD_USER_INPUT
 */
export async function resolveListedMentions(context: Context, users: readonly string[]): Promise<Result<Pick<PostDetails, 'mentions'>>> {
  if (users.length > limits.mentionsMax) throw badUserInput(`"mentions" can have at most ${limits.mentionsMax} entries.`);
  const ids = [...new Set(await Promise.all(users.map((user) => resolveUserId(user, context))))];
  if (!ids.every((id) => id !== undefined)) return fail('user-not-found', 'mentions');
  const mentions = await findRegistered(context.services, ids);
  if (mentions.some(isRemoteHandle)) throw badUserInput('"mentions" can list only local users. Mention a remote user in the text instead.');
  return mentions.length < ids.length ? fail('user-not-found', 'mentions') : { ok: true, mentions };
}

/** Whether the author listed the mentions. A list that comes from the text always has a remote user. */
const hasListedMentions = ({ mentions }: Pick<PostDetails, 'mentions'>): boolean => mentions?.some(isRemoteHandle) === false;

/** Returns `details.resolvedNames` for a text. A name that the previous version had keeps its meaning. */
export async function resolveNames(context: Context, text: string, previous?: NamedText): Promise<Pick<PostDetails, 'resolvedNames'>> {
  // A longer text is rejected, unless it is the unchanged text of an imported post.
  const names = text.length > longestPostText && text !== previous?.text ? [] : localNamesIn(text);
  if (names.length === 0) return {};
  await context.services.hydration.attachCache(context.loaders);
  const holders = new Map(await Promise.all(names.map(async (name) => [name, await findHolder(name, context)] as const)));
  const find: FindKey = (name) => holders.get(name) && (holders.get(name)!.account?.key ?? null);
  return toResolvedNames(text, previous ? keepingNames(previous, find) : find);
}

/**
 * Returns `details.mentions` for a text that mentions remote users, and nothing for any other. An address that cannot be found stays plain text,
 * so a slow server never keeps a user from posting. So does every address in a channel, about which no other server may be asked.
 */
export async function resolveMentions(
  context: Context,
  { text, resolvedNames }: NamedText,
  channel: PostChannel | undefined,
): Promise<Pick<PostDetails, 'mentions'>> {
  const { fediverse } = context.services;
  const handles = fediverse && !channel && text.length <= longestPostText ? handlesIn(text).slice(0, limits.remoteMentionsMax) : [];
  if (!fediverse || !handles.some(isRemoteHandle) || (await checkFederates(context, 'text'))) return {};
  const found = await Promise.all(
    handles.map(async (handle) =>
      isRemoteHandle(handle)
        ? ((await fediverse.findAccount(context, handle as Handle))?.handle as AccountKey | undefined)
        : keyOfName(handle, resolvedNames),
    ),
  );
  const mentions = [...new Set(found)].filter((key) => key !== undefined);
  return mentions.some(isRemoteHandle) ? { mentions } : {};
}

type MentionDetails = Pick<PostDetails, 'mentions' | 'resolvedNames'>;

/**
 * Returns the mentions of a post's next version. `listed` replaces the mentions in the text. With null, the text decides again.
 * @throws BAD_USER_INPUT
 */
export async function reviseMentions(
  context: Context,
  previous: NamedText & Pick<PostDetails, 'mentions' | 'channel'>,
  text: string,
  listed?: readonly string[] | null,
): Promise<Result<{ readonly details: MentionDetails }>> {
  const named = await resolveNames(context, text, previous);
  const given = listed && (await resolveListedMentions(context, listed));
  if (given && !given.ok) return given;
  const isKept = hasListedMentions(previous) ? listed === undefined : text === previous.text;
  const { mentions } = given || (isKept ? previous : await resolveMentions(context, { text, ...named }, previous.channel));
  return { ok: true, details: { ...(mentions && { mentions }), ...named } };
}
