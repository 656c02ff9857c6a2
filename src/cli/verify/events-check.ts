import type { RecordedCommit } from '../../events/event-log.ts';
import { runsStream, userIdOf, userOfStream } from '../../events/ids.ts';
import { siteStream } from '../../network/about/events.ts';
import type { PostId } from '../../network/posts/events.ts';
import type { ReportId } from '../../network/reports/events.ts';
import type { RunId, StreamName, UserId } from '../../events/ids.ts';
import type { DomainEvent, UserEvent } from '../../events/event-types.ts';
import type { Findings } from './findings.ts';

interface User {
  /** False where a block has ended the follow. The user's actor does not know that, and may end it or begin it again. */
  readonly follows: Map<UserId, boolean>;
  readonly blocked: Set<UserId>;
  deleted: boolean;
}

/** Finds events that nobody could have decided after those before them. It keeps ids alone. */
export function createEventsCheck(namespace: string, findings: Findings): { visit(commit: RecordedCommit): void } {
  const users = new Map<UserId, User>();
  const authors = new Map<PostId, User>();
  const senders = new Map<string, User>();
  const reports = new Set<ReportId>();
  let openRun: RunId | undefined;

  function faultOf(event: DomainEvent, stream: StreamName): string | false {
    if (event.type === 'RunStarted' || event.type === 'RunEnded') {
      const before = openRun;
      openRun = event.type === 'RunStarted' ? event.runId : undefined;
      if (stream !== runsStream) return 'stands outside of the stream of runs';
      if (event.type === 'RunStarted') return before !== undefined && 'comes while another run is open';
      return before !== event.runId && 'ends a run that is not open';
    }
    if (event.type === 'SiteDescribed') return stream !== siteStream && 'stands outside of the stream of the site';
    const id = userOfStream(stream);
    if (id === undefined) return 'stands outside of the stream of a user';
    const user = users.get(id);
    if (event.type !== 'UserRegistered') return user ? faultOfUser(event, id, user) : 'comes before its user has registered';
    if (user) return 'registers a second time';
    users.set(id, { follows: new Map(), blocked: new Set(), deleted: false });
    return id !== userIdOf(event.handle, namespace) && 'registers a handle that belongs to another id';
  }

  function faultOfUser(event: UserEvent, id: UserId, user: User): string | false {
    switch (event.type) {
      case 'UserFollowed':
        return follow(id, user, event.followeeId);
      case 'UserUnfollowed':
        return !user.follows.delete(event.followeeId) && 'ends a follow that is none';
      case 'UserBlocked':
        return block(id, user, event.blockedId);
      case 'UserUnblocked':
        user.blocked.delete(event.blockedId);
        return false;
      case 'PostCreated':
        if (authors.has(event.postId)) return 'gives the id of another post';
        authors.set(event.postId, user);
        return false;
      case 'PostEdited':
      case 'PollEnded':
        return authors.get(event.postId) !== user && 'changes what is no post of the user';
      case 'PostDeleted':
        if (authors.get(event.postId) !== user || user.deleted) return 'deletes what is no post of the user';
        authors.delete(event.postId);
        return false;
      case 'ReportMade':
        reports.add(event.reportId);
        return false;
      case 'MessageSent':
        if (senders.has(event.messageId)) return 'gives the id of another message';
        senders.set(event.messageId, user);
        return !event.to.every((other) => other !== id && users.has(other)) && 'goes to who is no other user';
      case 'MessageDeleted':
        if (senders.get(event.messageId) !== user) return 'deletes what is no message of the user';
        senders.delete(event.messageId);
        return false;
      case 'ReportClosed':
        return !reports.has(event.reportId) && 'closes a report that is none';
      case 'AccountDeleted':
        user.deleted = true;
        user.follows.clear();
        return false;
      default:
        return false;
    }
  }

  function follow(id: UserId, { follows, blocked }: User, otherId: UserId): string | false {
    const other = users.get(otherId);
    if (otherId === id) return 'follows the user itself';
    if (follows.get(otherId) && !other?.deleted) return 'follows whom the user follows already';
    follows.set(otherId, !blocked.has(otherId) && !other?.blocked.has(id));
    return false;
  }

  function block(id: UserId, { follows, blocked }: User, otherId: UserId): string | false {
    const other = users.get(otherId);
    blocked.add(otherId);
    if (follows.has(otherId)) follows.set(otherId, false);
    if (other?.follows.has(id)) other.follows.set(id, false);
    return otherId === id && 'blocks the user itself';
  }

  return {
    visit({ commit, stream, events }) {
      for (const event of events) {
        const fault = faultOf(event, stream);
        if (fault) findings.found('impossibleEvents', `commit ${commit} (${stream}): ${event.type} ${fault}`);
      }
    },
  };
}
