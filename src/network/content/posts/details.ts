import { isId, isText } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { isRecord } from '../../../platform/json.ts';
import { isPicture } from '../../model/picture.ts';
import type { Picture } from '../../model/picture.ts';
import type { Poll } from '../../model/poll.ts';
import type { PostId } from '../../model/post-id.ts';

/** What an author may add to a post. Each is there only if it says something. */
export interface PostDetails {
  readonly contentWarning?: string;
  readonly sensitive?: true;
  /** BCP 47. */
  readonly language?: string;
  /** Ask `isPublic` or `isOpen`, so that a value which nobody thought of is closed. */
  readonly visibility?: 'unlisted' | 'followers';
  readonly media?: readonly Picture[];
  readonly quote?: { readonly postId: PostId; readonly authorId: UserId };
  readonly poll?: Poll;
  /** Who takes part in the conversation, without being named in the text. */
  readonly to?: readonly UserId[];
  /** Who may answer, if not everybody. */
  readonly answers?: 'followed' | 'mentioned' | 'nobody';
}

/** Does it stand in the public timeline, hashtags, search and trackers? */
export const isPublic = (details: PostDetails | undefined): boolean => details?.visibility === undefined;
/** May everybody read it? Other posts are closed: see `may-see.ts`. */
export const isOpen = (details: PostDetails | undefined): boolean => isPublic(details) || details?.visibility === 'unlisted';

const isListOf = (list: unknown, fits: (entry: unknown) => boolean) => Array.isArray(list) && list.length > 0 && list.every(fits);

const detailChecks: { readonly [Name in keyof PostDetails]-?: (value: unknown) => boolean } = {
  contentWarning: isText,
  sensitive: (sensitive) => typeof sensitive === 'boolean',
  language: isText,
  visibility: isText,
  media: (media) => isListOf(media, isPicture),
  quote: (quote) => isRecord(quote) && isId(quote['postId']) && isId(quote['authorId']),
  poll: (poll) => isRecord(poll) && isListOf(poll['options'], isText) && Number.isSafeInteger(poll['endsAt']),
  to: (to) => isListOf(to, isId),
  answers: (answers) => answers === 'followed' || answers === 'mentioned' || answers === 'nobody',
};

/** Unknown ones are refused: a node that passed over one would show what was meant to be hidden. */
export function areDetails(details: unknown): details is PostDetails {
  return (
    isRecord(details) &&
    Object.entries(details).every(([name, value]) => Object.hasOwn(detailChecks, name) && detailChecks[name as keyof PostDetails](value))
  );
}
