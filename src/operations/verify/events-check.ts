import { runsStream, userIdOf, streamOwner, userStreamOf, type RunId, type StreamName, type UserId } from '../../events/ids.ts';
import type { AccountKey } from '../../platform/handle.ts';
import type { DomainEvent, UserEvent } from '../../events/event-types.ts';
import { unpackCommitNumber, packEventPosition } from '../../events/position.ts';
import type { Findings } from './findings.ts';
import type { Check } from './log-walk.ts';
import { createSorter, type Group, type SortContext } from '../sort/sorter.ts';
import { findSystemStream } from '../../network/system-streams.ts';
import { isChannelId } from '../../network/model/values/channel.ts';
import { isLostEvent, isStandInHandle } from '../log-repair/give-up/placeholders.ts';
import { isClaimEvent } from '../../network/identity/handles/from-log.ts';

// Events are checked in two passes. The first groups them by user, and tracks less state than an actor does. Checks that involve other
// users are forwarded to the second pass, which groups by entity: a post, message, report or account.

/** An event of this user or, if `by` is set, another user's event that refers to this user. */
type UserRecord = readonly [type: UserEvent['type'], about: string, by?: UserId];

/** `isInvalid` is set if the first pass already found a violation. */
type EntityRecord = readonly [type: UserEvent['type'], by: UserId, isInvalid: boolean];

type Violation = string | false;
type Forward = (entity: string, place: number, record: EntityRecord) => void;

/** Finds events that no actor could have produced, given the events before them. */
export function createEventsCheck(namespace: string, findings: Findings, sorting: SortContext): Check {
  const users = createSorter<UserRecord>(sorting);
  const entities = createSorter<EntityRecord>(sorting);
  let openRun: RunId | undefined;

  /** The first event of each stream that a repair has given up. It may explain any later one. */
  const lostAt = new Map<StreamName, number>();

  function found(place: number, stream: StreamName, type: string, violation: string): void {
    if (place >= (lostAt.get(stream) ?? Infinity)) return;
    findings.addFault('impossibleEvents', `commit ${unpackCommitNumber(String(place))} (${stream}): ${type} ${violation}`, place);
  }

  function record(event: DomainEvent, stream: StreamName, place: number): Violation {
    if (event.type === 'RunStarted' || event.type === 'RunEnded') {
      const before = openRun;
      openRun = event.type === 'RunStarted' ? event.runId : undefined;
      if (stream !== runsStream) return 'is outside the runs stream';
      if (event.type === 'RunStarted') return before !== undefined && 'occurs while another run is open';
      return before !== event.runId && 'ends a run that is not open';
    }
    const systemStream = findSystemStream(event);
    if (systemStream !== undefined) return stream !== systemStream && `is outside the ${systemStream} stream`;
    const id = streamOwner(stream);
    if (id === undefined) return 'is outside a user stream';
    const subject = subjectOf(event);
    users.add(id, place, [event.type, subject]);
    if (event.type === 'UserBlocked' || event.type === 'UserUnblocked') users.add(event.blockedId, place, [event.type, '', id]);
    if (event.type === 'MessageSent') for (const other of event.to) users.add(other, place, [event.type, subject, id]);
    return false;
  }

  function userGroup(id: UserId): Group<UserRecord> {
    const check = createUserChecker(id, namespace, entities.add);
    return {
      take(each, place) {
        const violation = check(each, place);
        if (violation) found(place, userStreamOf(id), each[0], violation);
      },
    };
  }

  function entityGroup(): Group<EntityRecord> {
    const check = createEntityChecker();
    let faultyPlace: number | undefined;
    return {
      take(each, place) {
        const violation = check(each);
        // Report a message only once, even if several recipients are invalid.
        if (!violation || place === faultyPlace) return;
        faultyPlace = place;
        found(place, userStreamOf(each[1]), each[0], violation);
      },
    };
  }

  return {
    visit({ commit, stream, events }) {
      for (const [index, event] of events.entries()) {
        const place = packEventPosition(commit, index);
        if (isLostEvent(event) && !lostAt.has(stream)) lostAt.set(stream, place);
        const violation = record(event, stream, place);
        if (violation) found(place, stream, event.type, violation);
      }
    },
    async finish() {
      await users.drain('events of users', (id) => userGroup(id as UserId));
      await entities.drain('events of posts', entityGroup);
    },
  };
}

/** Returns the subject of an event: a handle, another user, or an entity key for the second pass. Empty if there is none. */
function subjectOf(event: UserEvent): string {
  switch (event.type) {
    case 'UserRegistered':
      return event.handle;
    case 'UserFollowed':
    case 'UserUnfollowed':
      return event.followeeId;
    case 'UserBlocked':
    case 'UserUnblocked':
      return event.blockedId;
    case 'PostCreated':
    case 'PostEdited':
    case 'PollEnded':
    case 'LinkPreviewAttached':
    case 'LinkPreviewRemoved':
    case 'PostRemoved':
    case 'PostRestored':
    case 'PostNarrowed':
    case 'PostPurged':
      return `post ${event.postId}`;
    case 'PostDeleted':
      return event.restorable ? '' : `post ${event.postId}`;
    case 'MessageSent':
    case 'MessageDeleted':
      return `message ${event.messageId}`;
    case 'ReportMade':
    case 'ReportClosed':
      return `report ${event.reportId}`;
    default:
      return '';
  }
}

function createUserChecker(id: UserId, namespace: string, forward: Forward): (record: UserRecord, place: number) => Violation {
  /** The value is false if a block ended the follow. The user's actor does not know that, so it may still unfollow or follow again. */
  const follows = new Map<string, boolean>();
  const [blocked, blockedBy] = [new Set<string>(), new Set<string>()];
  let [isRegistered, isDeleted] = [false, false];

  function block(blocks: Set<string>, other: string): void {
    blocks.add(other);
    if (follows.has(other)) follows.set(other, false);
  }

  function checkOwnEvent([type, subject]: UserRecord, place: number): Violation {
    switch (type) {
      case 'UserRegistered':
      case 'ChannelCreated':
        return 'registers a second time';
      case 'UserFollowed':
        if (subject === id) return 'is a self-follow';
        // A repeated follow is allowed after the other account has been deleted.
        if (follows.get(subject)) forward(`account ${subject}`, place, [type, id, false]);
        else follows.set(subject, !blocked.has(subject) && !blockedBy.has(subject));
        return false;
      case 'UserUnfollowed':
        return !follows.delete(subject) && 'ends a follow that does not exist';
      case 'UserBlocked':
        block(blocked, subject);
        return subject === id && 'is a self-block';
      case 'UserUnblocked':
        blocked.delete(subject);
        return false;
      case 'AccountDeleted':
        isDeleted = true;
        follows.clear();
        forward(`account ${id}`, place, [type, id, false]);
        return false;
      default:
        if (subject !== '') forward(subject, place, [type, id, type === 'PostDeleted' && isDeleted]);
        return false;
    }
  }

  return (record, place) => {
    const [type, subject, by] = record;
    if (by !== undefined) {
      if (type === 'UserBlocked') block(blockedBy, by);
      else if (type === 'UserUnblocked') blockedBy.delete(by);
      else if (by === id || !isRegistered) forward(subject, place, [type, by, true]);
      return false;
    }
    if (isClaimEvent(type)) return false;
    if (isRegistered) return checkOwnEvent(record, place);
    if (type !== (isChannelId(id) ? 'ChannelCreated' : 'UserRegistered')) return 'comes before its user has registered';
    isRegistered = true;
    if (isChannelId(id) || isStandInHandle(subject, userStreamOf(id))) return false;
    return id !== userIdOf(subject as AccountKey, namespace) && 'registers a handle that belongs to another id';
  };
}

function createEntityChecker(): (record: EntityRecord) => Violation {
  /** The creator of the entity or, for an account, the user who deleted it. */
  let owner: UserId | undefined;
  const setOwner = (next: UserId | undefined): Violation => {
    owner = next;
    return false;
  };
  return ([type, by, isInvalid]) => {
    switch (type) {
      case 'PostCreated':
        return owner ? 'reuses the id of another post' : setOwner(by);
      case 'PostEdited':
      case 'PollEnded':
      case 'LinkPreviewAttached':
      case 'LinkPreviewRemoved':
      case 'PostRemoved':
      case 'PostRestored':
      case 'PostNarrowed':
        return owner !== by && 'changes a post that the user does not own';
      case 'PostDeleted':
      case 'PostPurged':
        return owner !== by || isInvalid ? 'deletes a post that the user does not own' : setOwner(undefined);
      case 'MessageSent':
        if (isInvalid) return 'is addressed to the sender or to an unknown user';
        return owner ? 'reuses the id of another message' : setOwner(by);
      case 'MessageDeleted':
        return owner === by ? setOwner(undefined) : 'deletes a message that the user does not own';
      case 'ReportClosed':
        return !owner && 'closes a report that does not exist';
      case 'UserFollowed':
        return !owner && 'follows a user who is already followed';
      default:
        return setOwner(by);
    }
  };
}
