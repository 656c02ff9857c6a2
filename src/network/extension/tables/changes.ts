import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import { streamOwner, type UserId } from '../../../events/ids.ts';
import { isPublic } from '../../content/posts/details.ts';
import type { PostContent } from '../../content/posts/events.ts';
import { writtenAtOf } from '../../content/posts/history.ts';
import type { RecordCreated } from '../../content/records/events.ts';
import type { HiddenReason } from './layout.ts';
import { isErasedPost } from '../../content/posts/redaction.ts';
import { isFinalDeletion } from '../../content/posts/final-deletion.ts';

/** The net effect of consecutive events, provided that deletions are applied last. */
export class Changes {
  readonly newPosts: { id: string; user_id: UserId; created_at: Date; is_public: boolean; channel_id: UserId | undefined }[] = [];
  /** The latest version of each created or edited post. */
  readonly posts = new Map<string, { event: PostContent; userId: UserId }>();
  readonly records = new Map<string, { event: RecordCreated; userId: UserId; time: number }>();
  readonly editedPosts = new Set<string>();
  /** The posts outside channels that are no longer public. */
  readonly narrowedPosts = new Set<string>();
  readonly deletedPosts = new Set<string>();
  readonly removals = new Map<string, { id: string; user_id: UserId; applies: boolean }>();
  readonly deletedRecords = new Set<string>();
  readonly accounts = new Map<string, { user_id: UserId; reason: HiddenReason; applies: boolean }>();
}

const accountEvents: Partial<Record<EventType, readonly [HiddenReason, applies: boolean]>> = {
  AccountLocked: ['private', true],
  AccountUnlocked: ['private', false],
  AccountLimited: ['limited', true],
  AccountUnlimited: ['limited', false],
  AccountSuspended: ['suspended', true],
  AccountRestored: ['suspended', false],
  AccountDeleted: ['deleted', true],
};

/** Bounds the size of a statement, and the number of sources that are mapped without yielding to the event loop. */
const sourcesPerGroupMax = 256;

/** Returns groups of changes, which must be applied in order. */
export function* collectChanges(commits: readonly RecordedCommit[]): Generator<Changes> {
  let changes = new Changes();
  for (const { stream, time, events } of commits) {
    const userId = streamOwner(stream);
    if (userId === undefined) continue;
    for (const event of events) {
      const isRecreated = event.type === 'PostCreated' && changes.deletedPosts.has(event.postId);
      if (isRecreated || changes.posts.size + changes.records.size >= sourcesPerGroupMax) {
        yield changes;
        changes = new Changes();
      }
      addEvent(changes, event, userId, time);
    }
  }
  yield changes;
}

function addEvent(changes: Changes, event: DomainEvent, userId: UserId, time: number): void {
  if (event.type === 'PostCreated') {
    const createdAt = new Date(writtenAtOf(event, time));
    changes.newPosts.push({
      id: event.postId,
      user_id: userId,
      created_at: createdAt,
      is_public: isPublic(event.details),
      channel_id: event.details?.channel?.id,
    });
    // An erased post is deleted later in the log, so `map` need not see it.
    if (!isErasedPost(event)) changes.posts.set(event.postId, { event, userId });
  } else if (event.type === 'PostEdited') {
    changes.editedPosts.add(event.postId);
    if (!isErasedPost(event)) changes.posts.set(event.postId, { event, userId });
  } else if (event.type === 'PostNarrowed') {
    if (event.channelId === undefined) changes.narrowedPosts.add(event.postId);
  } else if (isFinalDeletion(event)) {
    changes.deletedPosts.add(event.postId);
    changes.posts.delete(event.postId);
  } else if (event.type === 'PostDeleted' || event.type === 'PostRestored') {
    changes.removals.set(event.postId, { id: event.postId, user_id: userId, applies: event.type === 'PostDeleted' });
  } else if (event.type === 'RecordCreated') {
    // An erased record has an empty key, and is deleted later in the log.
    if (event.key !== '') changes.records.set(event.recordId, { event, userId, time: event.originalTime ?? time });
  } else if (event.type === 'RecordDeleted') {
    changes.deletedRecords.add(event.recordId);
    changes.records.delete(event.recordId);
  } else {
    const [reason, applies = false] = accountEvents[event.type] ?? [];
    if (reason !== undefined) changes.accounts.set(`${userId} ${reason}`, { user_id: userId, reason, applies });
  }
}
