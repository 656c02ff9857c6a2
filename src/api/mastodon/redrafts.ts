import { expectRedraft, isRedraft, type Content } from '../../network/content/redrafts/service.ts';
import type { MessageRow } from '../../network/messaging/direct-messages/queries/messages.ts';
import { channelUrl, type PostChannel } from '../../network/model/values/channel.ts';
import type { Context } from '../../network/model/context.ts';
import { handlesIn } from '../../text/addresses.ts';
import { invalid } from './transport/errors.ts';
import { isCustomAudience, type RestrictedAudience } from '../../network/model/values/audience.ts';
import type { PostRow } from '../../network/model/rows/post-row.ts';

// Apps know nothing of channels. The text that they get for editing or redrafting therefore ends with a line that names the channel, and a
// post that still has the line returns there. A post without it is refused if it resembles the original.

interface Editable {
  readonly id: string;
  readonly text: string;
  readonly place?: string;
  readonly channel?: PostChannel | undefined;
  readonly restrictedTo?: RestrictedAudience | undefined;
  /** They replace the mentions in the text. */
  readonly mentions?: readonly string[] | undefined;
}

const lineStart = '→ http';
const lineEnd = /\/channels\/([\w-]{1,72})#post-here/;

export function withChannelLine({ text, channel }: Omit<Editable, 'id'>, { clientInfo }: Context): string {
  return channel ? `${text}\n\n→ ${channelUrl(clientInfo.publicUrl, channel.id)}#post-here` : text;
}

/** The author may have written more after the line. If they have damaged its id, that leads to a refusal. */
export function takeChannelLine(text: string): { readonly text: string; readonly channelId?: string } {
  const end = lineEnd.exec(text);
  const start = end ? text.lastIndexOf(lineStart, end.index) : -1;
  const channelId = end && start >= 0 && !/\s/.test(text.slice(start + lineStart.length, end.index)) && end[1];
  return channelId ? { text: text.slice(0, start).trimEnd() + text.slice(end.index + end[0].length), channelId } : { text };
}

/** Call this before an app gets the text of the viewer's post, or deletes it. */
export async function beforeRedraft({ id, place, text, channel, restrictedTo, mentions }: Editable, context: Context): Promise<void> {
  if (isCustomAudience(restrictedTo))
    await expectRedraft(context, { id, place, channelId: channel?.id ?? null, visibility: channel?.open ? 'unlisted' : 'private' });
  else if (restrictedTo && mentions && namesOthers(text, mentions))
    await expectRedraft(context, { id, place, channelId: null, visibility: 'private', audience: mentions });
}

/** A text that was written elsewhere can name outsiders, whom an app would add to the audience of its redraft. */
const namesOthers = (text: string, audience: readonly string[]): boolean => handlesIn(text).some((handle) => !audience.includes(handle));

/** Call this before an app deletes the viewer's message. */
export async function beforeMessageRedraft({ id, text }: MessageRow, recipients: readonly { readonly acct: string }[], context: Context) {
  const handles = recipients.map(({ acct }) => acct.toLowerCase());
  if (namesOthers(text, handles)) await expectRedraft(context, { id, channelId: null, visibility: 'direct', audience: handles });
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
  if (!(await isRedraft(context, { ...draft, text, handles: handlesIn(draft.text) }, visibility, parent !== undefined))) return;
  const advice = visibility === 'direct' ? '' : ', or keep the line with #post-here if the original was in a channel';
  throw invalid(`This looks like a redraft, but it would reach other people than the original. Send it on the website${advice}.`);
}
