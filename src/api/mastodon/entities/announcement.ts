import type { Context } from '../../../network/model/context.ts';
import type { Announcement } from '../../../network/moderation/announcements/queries.ts';
import { extractEntities } from '../../../text/entities.ts';
import { toMentions } from './status.ts';
import { toTagLink } from './tag.ts';
import { formatTime, formatTimeOrNull } from './time.ts';
import { textToHtml } from '../../../network/model/html/text-html.ts';
import { resolveNames } from '../../../network/content/posts/mentions.ts';
import { loadNamedUsers } from '../mentions.ts';

export async function toAnnouncement({ place, text, publishedAt, updatedAt, endsAt, viewerDismissed }: Announcement, context: Context) {
  const { hashtags } = extractEntities(text);
  const { resolvedNames } = await resolveNames(context, text);
  const users = await loadNamedUsers({ text, resolvedNames }, context);
  return {
    // The masto library parses the payload of `announcement.delete` as a number, which would round one of our 18-digit ids.
    id: place,
    content: textToHtml(text, context.clientInfo.publicUrl, { users, resolvedNames }),
    // Mastodon sets both ends of the period, or neither.
    starts_at: endsAt === null ? null : formatTime(publishedAt),
    ends_at: formatTimeOrNull(endsAt),
    all_day: false,
    published: true,
    published_at: formatTime(publishedAt),
    updated_at: formatTime(updatedAt),
    read: viewerDismissed,
    mentions: await toMentions(users, context),
    tags: hashtags.map(({ spelling }) => toTagLink(spelling, context)),
    statuses: [],
    emojis: [],
    reactions: [],
  };
}
