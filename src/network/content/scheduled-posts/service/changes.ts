import { hash } from 'node:crypto';
import { badUserInput } from '../../../../gateway/errors.ts';
import type { Context } from '../../../model/context.ts';
import type { Result } from '../../../model/result.ts';
import { claimAttachments, type MediaInput } from '../../../instance/media/service/claim.ts';
import { parsePoll, type PollInput } from '../../polls/input.ts';
import { parsePostOptions, type PostOptions, type PostVisibility } from '../../posts/input.ts';
import { type PostDetails, visibilityNameOf } from '../../posts/details.ts';
import { isCustomAudience } from '../../../model/values/audience.ts';

/** The parts of a scheduled post besides its time and text. An omitted field keeps its value, and null removes it. */
export interface DetailChanges extends Pick<PostOptions, 'contentWarning' | 'sensitive'> {
  readonly visibility?: PostVisibility | 'CHANNEL' | null;
  readonly poll?: PollInput | null;
  readonly media?: readonly MediaInput[] | null;
}

/** @throws BAD_USER_INPUT */
export async function applyChanges(
  context: Context,
  before: PostDetails,
  changes: DetailChanges,
): Promise<Result<{ readonly details: PostDetails }>> {
  const {
    contentWarning: oldWarning = null,
    sensitive: wasSensitive,
    visibility: oldVisibility,
    quotePolicy,
    poll: oldPoll,
    media: oldMedia = [],
    ...unchanged
  } = before;
  // A content warning makes a post sensitive, so removing the warning also removes the flag.
  const { contentWarning = oldWarning, sensitive = wasSensitive === true && oldWarning === null } = changes;
  if (changes.visibility === 'CHANNEL' && !before.channel) throw badUserInput('A scheduled post cannot move into a channel.');
  const visibility = changes.visibility && changes.visibility !== 'CHANNEL' ? changes.visibility : visibilityNameOf(before);
  const keepsAudience = isCustomAudience(oldVisibility);
  const options = parsePostOptions({ contentWarning, sensitive, visibility });
  if (keepsAudience && visibility !== visibilityNameOf(before) && options.visibility !== oldVisibility)
    throw badUserInput(before.channel ? 'A post in a channel has the visibility of the channel.' : 'The audience of this post is fixed.');
  const poll = changes.poll === undefined ? oldPoll : changes.poll && parsePoll(changes.poll, context.services.clock);
  const attached = changes.media === undefined ? undefined : await claimAttachments(context, changes.media ?? [], oldMedia);
  if (attached && !attached.ok) return attached;
  const media = attached?.media ?? oldMedia;
  const details = {
    ...unchanged,
    ...options,
    ...(keepsAudience && { visibility: oldVisibility }),
    ...(quotePolicy && visibility !== 'FOLLOWERS' && { quotePolicy }),
    ...(poll && { poll }),
    ...(media.length > 0 && { media }),
  };
  return { ok: true, details };
}

/** Identifies an input for idempotency. Returns undefined if it changes no details, because the log has such fingerprints without a hash. */
export function hashChanges(
  input: DetailChanges & { readonly text?: string | null; readonly scheduledAt?: number | null },
): string | undefined {
  const { text, scheduledAt, contentWarning, sensitive, visibility, poll, media } = input;
  const details = { contentWarning, sensitive, visibility, poll, media };
  if (Object.values(details).every((value) => value === undefined)) return undefined;
  return hash('sha256', JSON.stringify({ text, scheduledAt, ...details }), 'base64url');
}
