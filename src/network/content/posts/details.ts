import { isId, isText } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { isRecord } from '../../../platform/json.ts';
import type { DataJson } from '../../model/values/data.ts';
import { isImage, type Image } from '../../model/values/image.ts';
import type { Poll } from '../../model/values/poll.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isQuoteRestriction, type QuoteRestriction } from '../../model/values/quote-policy.ts';
import { extractEntities } from '../../../text/entities.ts';
import { isRemoteOrigin, type RemoteContent } from '../../model/values/remote.ts';
import { type PostChannel, isPostChannel } from '../../model/values/channel.ts';
import { isCustomAudience, isRestrictedAudience, type CustomAudience, type RestrictedAudience } from '../../model/values/audience.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { AccountKey } from '../../../platform/handle.ts';
import { localNamesIn } from '../../model/values/names-in-text.ts';
import { isResolvedName, keyOfName, type ResolvedName } from '../../model/values/resolved-names.ts';

/** The optional parts of a post. A field is absent if it has its default value. */
export interface PostDetails {
  readonly contentWarning?: string;
  readonly sensitive?: true;
  /** BCP 47. */
  readonly language?: string;
  /** Use `isPublic`, `isPublicOrUnlisted` or `restrictionOf`, which treat an unknown value as followers-only. */
  readonly visibility?: 'unlisted' | RestrictedAudience;
  /** Present if `visibility` is `channel`. Code that ignores it keeps such a post private, even in an open channel. */
  readonly channel?: PostChannel;
  /** Tags that only the product's server can set. */
  readonly topics?: readonly string[];
  readonly media?: readonly Image[];
  readonly quote?: { readonly postId: PostId; readonly authorId: UserId };
  /** Absent if everyone can quote the post, and for a restricted post. */
  readonly quotePolicy?: QuoteRestriction;
  readonly poll?: Poll;
  readonly data?: DataJson;
  /** Participants of the thread who are notified although the text does not mention them. */
  readonly to?: readonly UserId[];
  /** The keys of the mentioned users, which replace the mentions in the text. A post has it if it is remote, mentions remote users, or lists its mentions. Use `mentionedKeys`. */
  readonly mentions?: readonly string[];
  /** The names in the text that are not keys. */
  readonly resolvedNames?: readonly ResolvedName[];
  readonly remote?: RemoteContent;
  /** The product's id of a post that it has migrated. Such a post notifies nobody, and its `postId` has the time when it was written. */
  readonly migratedId?: string;
  /** The product's id of a post that it has created through the API. */
  readonly externalId?: string;
  /** When a migrated post was last edited in the product, in milliseconds since the epoch. */
  readonly editedAt?: number;
  /** Reply controls. Absent if everyone can reply. */
  readonly answers?: 'followed' | 'mentioned' | 'nobody';
}

/** Whether the post appears in the public timeline, hashtag timelines, search and trackers. */
export const isPublic = (details: PostDetails | undefined): boolean => details?.visibility === undefined;
/** Whether the audience is everyone. Otherwise the post is restricted. */
export const isPublicOrUnlisted = (details: PostDetails | undefined): boolean => isPublic(details) || details?.visibility === 'unlisted';

/** The value of `PostRow.restrictedTo`. */
export function restrictionOf(details: PostDetails | undefined): RestrictedAudience | undefined {
  if (isPublicOrUnlisted(details)) return undefined;
  return isRestrictedAudience(details?.visibility) ? details.visibility : 'followers';
}

/** The details that state a post's audience. Each new version repeats them. */
export function audienceDetailsOf({ restrictedTo, unlisted, channel }: PostRow): PostDetails {
  return { ...(unlisted && { visibility: restrictedTo ?? 'unlisted' }), ...(channel && { channel }) };
}

/** The details that put a post into a channel. */
export const inChannel = (channel: PostChannel): PostDetails => ({ visibility: 'channel', channel });

/** The details of a post that has become followers-only, or whose channel has become private. */
export function withPrivateAudience<Details extends PostDetails>(details: Details): Details {
  return { ...details, ...(details.channel ? inChannel({ id: details.channel.id }) : { visibility: 'followers' }) };
}

/** The account in whose timeline a post is an entry. */
export const ownerOf = (details: PostDetails | undefined, author: UserId): UserId => details?.channel?.id ?? author;

/** Channels and topics need event generation 6. */
export const hasChannelOrTopics = (details: PostDetails | undefined): boolean => (details?.channel ?? details?.topics) !== undefined;

const customAudienceNames = { channel: 'CHANNEL' } as const satisfies Record<CustomAudience, string>;

export function audienceNameOf(
  details: PostDetails | undefined,
): ReturnType<typeof visibilityNameOf> | (typeof customAudienceNames)[CustomAudience] {
  const audience = restrictionOf(details);
  return isCustomAudience(audience) ? customAudienceNames[audience] : visibilityNameOf(details);
}

/** Returns the nearest visibility, for an API that has no channels. It only labels a post: never derive an audience from it. */
export function visibilityNameOf(details: PostDetails | undefined): 'PUBLIC' | 'UNLISTED' | 'FOLLOWERS' {
  return isPublic(details) ? 'PUBLIC' : isPublicOrUnlisted(details) || details?.channel?.open ? 'UNLISTED' : 'FOLLOWERS';
}

/** Federation needs event generation 5. */
export const isFederated = (details: PostDetails | undefined): boolean => (details?.mentions ?? details?.remote) !== undefined;

/** The keys of the users whom a post mentions, from its event, command or row. In a remote post, `@ada` need not be our Ada. */
export function mentionedKeys(post: {
  readonly text: string;
  readonly details?: PostDetails | undefined;
  readonly mentions?: readonly string[] | undefined;
  readonly resolvedNames?: readonly ResolvedName[] | null | undefined;
}): readonly AccountKey[] {
  const listed = post.details?.mentions ?? post.mentions;
  const resolvedNames = post.details?.resolvedNames ?? post.resolvedNames;
  if (listed || !resolvedNames) return (listed ?? extractEntities(post.text).handles) as readonly AccountKey[];
  return [...new Set(localNamesIn(post.text).flatMap((name) => keyOfName(name, resolvedNames) ?? []))];
}

export const needsGeneration9 = (details: PostDetails | undefined): boolean =>
  (details?.resolvedNames ?? details?.poll?.changeable) !== undefined;

/** For a command's `requiredFormat`. */
export const formatOfDetails = ({ details }: { readonly details?: PostDetails | undefined }): number | undefined =>
  needsGeneration9(details) ? 11 : undefined;

/** Whether a new post notifies nobody, because it was written elsewhere before. */
export const isSilent = ({
  history,
  details,
}: {
  readonly history?: object | undefined;
  readonly details?: PostDetails | undefined;
}): boolean => (history ?? details?.migratedId) !== undefined;

/** The product's id of a post, from its details or its row. */
export const externalIdOf = (post: Pick<PostDetails, 'migratedId' | 'externalId'> | undefined): string | undefined =>
  post?.migratedId ?? post?.externalId;

/** Whether the post may have an empty text. */
export const hasOtherContent = (details: PostDetails | undefined): boolean => (details?.media ?? details?.data) !== undefined;

const isListOf = (list: unknown, isValid: (entry: unknown) => boolean) => Array.isArray(list) && list.length > 0 && list.every(isValid);

const detailChecks: { readonly [Name in keyof PostDetails]-?: (value: unknown) => boolean } = {
  contentWarning: isText,
  sensitive: (sensitive) => typeof sensitive === 'boolean',
  language: isText,
  visibility: isText,
  channel: isPostChannel,
  topics: (topics) => isListOf(topics, isId),
  media: (media) => isListOf(media, isImage),
  quote: (quote) => isRecord(quote) && isId(quote['postId']) && isId(quote['authorId']),
  quotePolicy: isQuoteRestriction,
  poll: (poll) => isRecord(poll) && isListOf(poll['options'], isText) && Number.isSafeInteger(poll['endsAt']),
  data: isText,
  mentions: (handles) => Array.isArray(handles) && handles.every(isId),
  resolvedNames: (names) => isListOf(names, isResolvedName),
  remote: isRemoteOrigin,
  migratedId: isId,
  externalId: isId,
  editedAt: Number.isSafeInteger,
  to: (to) => isListOf(to, isId),
  answers: (answers) => answers === 'followed' || answers === 'mentioned' || answers === 'nobody',
};

/** Rejects unknown fields: a node that ignored one might show something that was meant to be hidden. */
export function isPostDetails(details: unknown): details is PostDetails {
  return (
    isRecord(details) &&
    Object.entries(details).every(([name, value]) => Object.hasOwn(detailChecks, name) && detailChecks[name as keyof PostDetails](value))
  );
}

/** The details that any command can ask for. Only `CreatePost` can give a post an `externalId`, and only `MigratePost` an `editedAt`. */
export type RequestedDetails = Omit<PostDetails, 'externalId' | 'editedAt'>;

export const isRequestedDetails = (details: unknown): details is RequestedDetails =>
  isPostDetails(details) && (details.externalId ?? details.editedAt) === undefined;
