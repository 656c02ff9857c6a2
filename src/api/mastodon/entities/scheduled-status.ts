import { visibilityNameOf } from '../../../network/content/posts/details.ts';
import type { SubmittedPost } from '../../../network/content/scheduled-posts/queries.ts';
import type { Context } from '../../../network/model/context.ts';
import type { PostId } from '../../../network/model/values/post-id.ts';
import { toMastodonLanguage } from '../languages.ts';
import { toEditableText } from '../redrafts.ts';
import { toAttachment } from './attachment.ts';
import { formatTime } from './time.ts';
import { visibilityNames } from './status.ts';

/** Combines the UUID's timestamp with 20 of its random bits, so that ids are ordered and fit in a signed 64-bit integer. */
export const scheduledStatusId = ({ id }: Pick<SubmittedPost, 'id'>): bigint =>
  BigInt(`0x${id.slice(0, 8)}${id.slice(9, 13)}${id.slice(-5)}`);

export async function toScheduledStatus(post: SubmittedPost, context: Context): Promise<object> {
  const { media = [], poll, quote, contentWarning = '', sensitive = false, language = null } = post.details;
  const attachments = media.map((image) => toAttachment({ ...image, signed: true }, context));
  return {
    id: String(scheduledStatusId(post)),
    scheduled_at: formatTime(post.scheduledAt),
    params: {
      text: await toEditableText({ ...post.details, text: post.text }, context),
      spoiler_text: contentWarning,
      sensitive,
      visibility: visibilityNames[visibilityNameOf(post.details)],
      language: toMastodonLanguage(language),
      media_ids: attachments.map(({ id }) => id),
      poll: poll ? { options: poll.options, expires_in: poll.seconds, multiple: !!poll.multiple, hide_totals: !!poll.hidesTotals } : null,
      // A string, like every other id, because a JSON number of this size loses digits in JavaScript.
      in_reply_to_id: await statusIdOf(post.parentId, context),
      quoted_status_id: await statusIdOf(quote?.postId, context),
      quote_approval_policy: post.details.quotePolicy ?? (post.details.visibility === 'followers' ? 'nobody' : 'public'),
      scheduled_at: null,
      idempotency: null,
      application_id: 0,
      with_rate_limit: false,
    },
    media_attachments: attachments,
  };
}

async function statusIdOf(id: PostId | null | undefined, { loaders, services }: Context): Promise<string | null> {
  const post = id && (await loaders.posts.load(id));
  return post ? services.numericIds.format(post.position) : null;
}
