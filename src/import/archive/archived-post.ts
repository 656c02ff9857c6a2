import { isRecord } from '../../platform/json.ts';
import { limits } from '../../config/limits.ts';
import { parseCaption } from '../../network/instance/media/caption.ts';
import { type Caption, isFocus } from '../../network/model/values/image.ts';
import { isValidPoll, type Poll } from '../../network/model/values/poll.ts';
import { type Skipped, tooLongReason } from '../skipped.ts';
import type { AccountData, Origin } from '../personal/archived-account.ts';
import type { PostImages } from '../images/columns.ts';
import type { ArchivePost } from '../posts-file.ts';
import type { JsonRecord } from '../text/records.ts';

/** A post read from an archive. Its ids are those of the source network. */
export interface ArchivedPost extends Omit<ArchivePost, 'author' | 'key'> {
  /** Added to the text if the quoted post is not imported. Null if it is unknown. */
  readonly quoteUrl?: string | null;
  /** The archive does not show who could read it. */
  readonly lacksAudience?: true;
  /** The parts of this post that cannot be imported. */
  readonly lost?: readonly string[];
}

/** The parsed archive of one user. */
export interface Archive extends Origin {
  readonly username: string | undefined;
  /** Includes skipped posts, which are needed to reattach the replies to them. */
  readonly posts: readonly ArchivedPost[];
  readonly account: AccountData;
  readonly leftOut: readonly Skipped[];
}

/** Reasons for skipping a post. Operators cannot correct another network's export, so none of these stops the import. */
export const skipReasons = {
  repost: 'reposts',
  direct: 'direct posts and posts for an audience that Starling does not have',
  circle: 'Twitter Circle tweets and replies to them',
  community: 'tweets in Communities, whose audience the archive does not record',
  deleted: 'deleted posts',
  outdated: 'earlier versions of edited tweets',
  mediaOnly: 'posts that are only a picture or video that could not be imported',
  tooLong: tooLongReason,
  unreadable: 'posts with a damaged id, date or text',
} as const;

export function asFollowersOnly(post: ArchivedPost): ArchivedPost {
  return { ...post, details: { ...post.details, visibility: 'followers' } };
}

/** A poll that exceeds Starling's limits, or has no question, is kept as text. */
export function withPoll(post: ArchivedPost, poll: Poll | undefined): ArchivedPost {
  if (poll === undefined) return post;
  if (isValidPoll(poll) && post.text !== '')
    return {
      ...post,
      details: { ...post.details, poll },
      ...(poll.hidesTotals && { lost: ['votes in polls whose totals were still hidden'] }),
    };
  const options = poll.options.map((option, index) => `- ${option}${poll.imported ? ` (${poll.imported.votes[index]})` : ''}`);
  return {
    ...post,
    text: `${post.text}\n\n${options.join('\n')}`.trim(),
    lost: ['polls that do not fit here, whose options were kept as text'],
  };
}

interface Attachment {
  /** The file name. Undefined if the attachment cannot be imported. */
  readonly name: string | undefined;
  readonly description: unknown;
  readonly focus?: unknown;
}

export function toPostImages(attachments: readonly Attachment[]): PostImages {
  const images = attachments
    .flatMap((each) => (each.name ? { name: each.name, ...toCaption(each) } : []))
    .slice(0, limits.mediaPerPostSettingMax);
  const otherMedia = attachments.length - images.length;
  return { ...(images.length > 0 && { images }), ...(otherMedia > 0 && { otherMedia }) };
}

/** The images beyond the site's limit are reported with the other attachments that cannot be imported. */
export function withinMediaLimit(post: ArchivedPost, countMax: number = limits.mediaPerPostMax): ArchivedPost {
  const { images = [], otherMedia = 0 } = post;
  return images.length > countMax
    ? { ...post, images: images.slice(0, countMax), otherMedia: otherMedia + images.length - countMax }
    : post;
}

/** Truncates the alt text, because other networks allow longer ones. */
function toCaption({ description, focus }: Attachment): Caption {
  const truncated = Array.from(asString(description) ?? '')
    .slice(0, limits.mediaDescriptionGraphemesMax)
    .join('');
  try {
    return parseCaption({ description: truncated, focus: isFocus(focus) ? (focus as Caption['focus']) : undefined });
  } catch {
    // Import the image even if its alt text is invalid.
    return {};
  }
}

export function asString(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

/** Milliseconds since the epoch. Undefined for a time that does not fit the 48 bits of a post id. */
export function parseTimestamp(value: unknown): number | undefined {
  const time = Date.parse(asString(value) ?? '');
  return time >= 0 && time < 2 ** 48 ? time : undefined;
}

/** Returns the nested object at `path`, or an empty object if there is none. */
export function getRecord(value: unknown, ...path: readonly string[]): JsonRecord {
  const found = path.reduce((outer, name) => (isRecord(outer) ? outer[name] : undefined), value);
  return isRecord(found) ? found : {};
}

export function getRecords(value: unknown, name: string): readonly JsonRecord[] {
  const list = getRecord(value)[name];
  return Array.isArray(list) ? list.filter(isRecord) : [];
}
