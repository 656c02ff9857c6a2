import type { RecordedCommit } from '../../../../events/event-log.ts';
import { userOfStream } from '../../../../events/ids.ts';
import type { LogId, UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { DomainEvent, EventType } from '../../../../events/event-types.ts';
import { changesMutedWords } from '../../../graph/filters/events.ts';
import { changesTags } from '../../../graph/followed-tags/events.ts';
import { changesPost } from '../../../content/edits/events.ts';
import { Entry } from '../entry.ts';
import type { Posted } from '../entry.ts';
import type { UserFollowed } from '../../../graph/follows/events.ts';
import { changesListTimeline } from '../../lists/events.ts';
import { changesFollowers } from '../../../graph/follow-requests/in-force.ts';

/** An event that matters here, and who did it. */
export interface EnrichedEvent {
  readonly event: DomainEvent;
  readonly user: UserId;
  readonly position: Position;
  readonly time: number;
  /** Of a new post or repost. */
  readonly posted: Posted | undefined;
  /** What the index has made of that, unless the author is away or limited. */
  entry: Entry | undefined;
  /** The post that it deletes, if the index had it. Nothing else knows its hashtags any more. */
  deleted?: Entry | undefined;
  /** A follow that has to wait. It tells who is asked, and `event` is one that changes nothing. */
  readonly request?: UserFollowed;
}

export interface Batch {
  readonly commits: readonly RecordedCommit[];
  readonly events: readonly EnrichedEvent[];
  readonly end: Position;
  /** When it came from the log, and when it could be read. */
  readonly committedAt: number;
  readonly projectedAt: number;
}

export const changesTimelines: ReadonlySet<EventType> = new Set([
  ...changesMutedWords,
  ...(['PostCreated', 'PostEdited', 'PostDeleted', 'PostReposted', 'RepostUndone', 'ProfileChanged'] as const),
  ...(['UserFollowed', 'UserUnfollowed', 'UserBlocked', 'UserUnblocked', 'UserMuted', 'UserUnmuted'] as const),
  ...changesTags,
  ...(['AccountSuspended', 'AccountRestored', 'AccountDeleted', 'AccountLimited', 'AccountUnlimited'] as const),
]);
export const endsSessions: ReadonlySet<EventType> = new Set(['PasswordChanged', 'SessionsEnded', 'AccountSuspended', 'AccountDeleted']);
const changesThreads: readonly EventType[] = ['AnswerRuleChanged', 'AnswerHidden', 'AnswerUnhidden'];
const relevantEvents: ReadonlySet<EventType> = new Set([
  ...changesTimelines,
  ...changesThreads,
  ...changesFollowers,
  ...changesListTimeline,
  ...endsSessions,
  ...changesPost,
  'PostLiked',
  'PostUnliked',
  'MessageSent',
  'MessageDeleted',
  ...(['ModerationDecided', 'MeasuresEnded', 'AppealAnswered', 'ReportClosed', 'RoleGiven', 'RoleTaken', 'ResetLinkGiven'] as const),
  'MessageLiked',
  'MessageUnliked',
]);

export function eventsOf(logId: LogId, commits: readonly RecordedCommit[]): EnrichedEvent[] {
  const found: EnrichedEvent[] = [];
  for (const { commit, stream, time, events } of commits) {
    const user = userOfStream(stream);
    if (user === undefined) continue;
    for (const [index, event] of events.entries()) {
      if (!relevantEvents.has(event.type)) continue;
      const position = { logId, commit, index };
      const repost = event.type === 'PostReposted' ? { by: user, at: time } : null;
      const isEntry = (event.type === 'PostCreated' && !event.history) || event.type === 'PostReposted';
      const posted = isEntry ? { postId: event.postId, ownerId: user, position, repost } : undefined;
      found.push({ event, user, position, time, posted, entry: undefined });
    }
  }
  return found;
}
