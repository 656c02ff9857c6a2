import { expectRedraft, isRedraft, type Content } from '../../network/content/redrafts/service.ts';
import type { MessageRow } from '../../network/messaging/direct-messages/queries/messages.ts';
import { channelUrl, type PostChannel } from '../../network/model/values/channel.ts';
import type { Context } from '../../network/model/context.ts';
import { handlesIn } from '../../text/addresses.ts';
import { invalid } from './transport/errors.ts';
import { isCustomAudience, type RestrictedAudience } from '../../network/model/values/audience.ts';
import type { PostRow } from '../../network/model/rows/post-row.ts';
import { toSourceText, type StoredText } from './mentions.ts';
import { keyOf, type UserRow } from '../../network/model/rows/user-row.ts';
import { keyOfName } from '../../network/model/values/resolved-names.ts';
import { resolveNames } from '../../network/content/posts/mentions.ts';

// Apps know nothing of channels. The text that they get for editing or redrafting therefore ends with a line that names the channel, and a
// post that still has the line returns there. A post without it is refused if it resembles the original.

interface Editable extends StoredText {
  readonly id: string;
  readonly place?: string;
  readonly channel?: PostChannel | undefined;
  readonly restrictedTo?: RestrictedAudience | undefined;
}

const lineStart = '→ http';
const lineEnd = /\/channels\/([\w-]{1,72})#post-here/;

/** The text that an app gets for editing or redrafting the viewer's post. */
export async function toEditableText(post: Omit<Editable, 'id'>, context: Context): Promise<string> {
  const text = await toSourceText(post, context);
  return post.channel ? `${text}\n\n→ ${channelUrl(context.clientInfo.publicUrl, post.channel.id)}#post-here` : text;
}

/** The author may have written more after the line. If they have damaged its id, that leads to a refusal. */
export function takeChannelLine(text: string): { readonly text: string; readonly channelId?: string } {
  const end = lineEnd.exec(text);
  const start = end ? text.lastIndexOf(lineStart, end.index) : -1;
  const channelId = end && start >= 0 && !/\s/.test(text.slice(start + lineStart.length, end.index)) && end[1];
  return channelId ? { text: text.slice(0, start).trimEnd() + text.slice(end.index + end[0].length), channelId } : { text };
}

/** Call this before an app gets the text of the viewer's post, or deletes it. */
export async function beforeRedraft(post: Editable, context: Context): Promise<void> {
  const { id, place, text, channel, restrictedTo } = post;
  if (isCustomAudience(restrictedTo))
    return expectRedraft(context, { id, place, channelId: channel?.id ?? null, visibility: channel?.open ? 'unlisted' : 'private' });
  const audience = post.mentions ?? keysIn(post);
  if (restrictedTo && (await namesOthers(text, audience, context)))
    await expectRedraft(context, { id, place, channelId: null, visibility: 'private', audience });
}

const keysIn = ({ text, resolvedNames }: StoredText): string[] => handlesIn(text).flatMap((name) => keyOfName(name, resolvedNames) ?? []);

/** The keys of the users whom a new post with this text would mention. */
const resolveKeys = async (text: string, context: Context): Promise<string[]> => keysIn({ text, ...(await resolveNames(context, text)) });

/** A text names outsiders if it was written elsewhere, or if a name has passed to another account. A redraft would add them to the audience. */
async function namesOthers(text: string, audience: readonly string[], context: Context): Promise<boolean> {
  return (await resolveKeys(text, context)).some((key) => !audience.includes(key));
}

/** Call this before an app deletes the viewer's message. */
export async function beforeMessageRedraft(
  { id, text, sender }: MessageRow,
  recipients: readonly UserRow[],
  context: Context,
): Promise<void> {
  const audience = [sender, ...recipients].map(keyOf);
  if (await namesOthers(text, audience, context)) await expectRedraft(context, { id, channelId: null, visibility: 'direct', audience });
}

/** @throws {MastodonError} if the new status is a redraft that has lost its audience. */
export async function refuseRedraft(
  draft: Content,
  visibility: string | undefined,
  parent: PostRow | MessageRow | undefined,
  context: Context,
): Promise<void> {
  // No restricted post is shown as public, so the author has chosen that.
  if (visibility === 'public') return;
  // Such a reply takes its audience from its parent, whomever its text names.
  if (parent && ('sender' in parent || (isCustomAudience(parent.restrictedTo) && visibility !== 'direct'))) return;
  // An app's own copy of a status ends with the link to its channel, which would outweigh a short text.
  const text = draft.text.trimEnd().replace(/\n→ .*$/, '');
  const keys = await resolveKeys(draft.text, context);
  if (!(await isRedraft(context, { ...draft, text, keys }, visibility, parent !== undefined))) return;
  const advice = visibility === 'direct' ? '' : ', or keep the line with #post-here if the original was in a channel';
  throw invalid(`This looks like a redraft, but it would reach other people than the original. Send it on the website${advice}.`);
}
