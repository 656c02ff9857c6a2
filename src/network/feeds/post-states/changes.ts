import type { EventType } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { postChangeEventTypes } from '../../content/edits/events.ts';
import { isPublicOrUnlisted } from '../../content/posts/details.ts';
import { changesDomainBlocks } from '../../graph/domain-blocks/events.ts';
import { changesAccount, changesManagers } from '../../model/live/account-events.ts';
import type { FeedEvent } from '../../model/live/watchers.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { EnrichedEvent } from '../timelines/log/events.ts';
import { findTargets } from './queries.ts';

/** What a batch of events may have changed for those who watch posts. */
export interface Changes {
  /** The posts that were created, edited, deleted or restored. */
  readonly written: ReadonlySet<PostId>;
  /** The posts whose counts, votes or records changed, which gives nobody access to them. */
  readonly counted: ReadonlySet<PostId>;
  /** The users who may have lost or gained access to any post. */
  readonly viewers: ReadonlySet<UserId>;
  /** The authors and channels to whose posts anyone may have lost or gained access. */
  readonly owners: ReadonlySet<UserId>;
}

type WatchedEvent = FeedEvent & Pick<EnrichedEvent, 'deleted'>;

const writes: readonly EventType[] = [...postChangeEventTypes, 'PostCreated', 'PostDeleted', 'PostRestored', 'ReplyDetached'];
const reactions: readonly EventType[] = ['PostLiked', 'PostUnliked', 'PostReposted', 'RepostUndone', 'PollVoted', 'RecordCreated'];
/** These change the counts of a parent or a quoted post, which has to be looked up. */
const linkChanges: readonly EventType[] = ['PostDeleted', 'PostRestored', 'ReplyDetached', 'QuoteRevoked', 'QuoteHeld', 'QuoteApproved'];

export async function findChanges(db: Queryable, events: readonly WatchedEvent[]): Promise<Changes> {
  const postsOf = (types: readonly EventType[]) =>
    events.flatMap(({ event }) => (types.includes(event.type) && 'postId' in event && event.postId) || []);
  const records = events.flatMap(({ event, user }) => (event.type === 'RecordDeleted' ? { user, id: event.recordId } : []));
  const targets = await findTargets(db, postsOf(linkChanges), records);
  return {
    written: new Set(postsOf(writes)),
    counted: new Set([...postsOf(reactions), ...events.flatMap(knownTargetsOf), ...targets]),
    viewers: new Set(events.flatMap(viewersOf)),
    owners: new Set(events.flatMap(({ event, user }) => (changesAccount(event) || event.type === 'RemoteActorChanged' ? user : []))),
  };
}

/** Everyone sees a restricted reply in `replyCount`, but an event for a restricted quote would reveal that it exists. */
function knownTargetsOf({ event, deleted }: WatchedEvent): PostId[] {
  if (deleted?.row.quotedId && !deleted.row.restrictedTo) return [deleted.row.quotedId];
  if (event.type !== 'PostCreated') return [];
  const quote = isPublicOrUnlisted(event.details) ? event.details?.quote : undefined;
  return [event.inReplyTo, quote].flatMap((target) => target?.postId ?? []);
}

/** The live feed reports a membership as a follow by the member, and a ban as a block by the channel. */
function viewersOf({ event, user }: FeedEvent): UserId[] {
  if (event.type === 'UserBlocked' || event.type === 'UserUnblocked') return [user, event.blockedId];
  if (changesManagers(event)) return [event.userId];
  return event.type === 'UserFollowed' || event.type === 'UserUnfollowed' || changesDomainBlocks(event) ? [user] : [];
}
