import { runsStream, userIdOf, userOfStream, userStreamOf } from '../../events/ids.ts';
import { siteStream } from '../../network/instance/about/events.ts';
import { registrationStream } from '../../network/identity/registration/events.ts';
import type { Handle } from '../../platform/handle.ts';
import type { RunId, StreamName, UserId } from '../../events/ids.ts';
import type { DomainEvent, UserEvent } from '../../events/event-types.ts';
import { commitOfPlace, placeOfEvent } from '../../events/position.ts';
import type { Findings } from './findings.ts';
import type { Check } from './log-walk.ts';
import { createSorter } from './sorter.ts';
import type { Group, Sorting } from './sorter.ts';

// Events are judged in two rounds. The first takes one user after the other, and keeps less of each than an actor does. What depends on others goes
// on to the second, which takes one post, message, report or account after the other.

/** An event of the user, or one of `by` that names the user. */
type OfUser = readonly [type: UserEvent['type'], about: string, by?: UserId];

/** `isBarred`: the first round has found what speaks against it. */
type OfThing = readonly [type: UserEvent['type'], by: UserId, isBarred: boolean];

type Fault = string | false;
type PassOn = (thing: string, place: number, note: OfThing) => void;

/** Finds events that nobody could have decided after those before them. */
export function createEventsCheck(namespace: string, findings: Findings, sorting: Sorting): Check {
  const users = createSorter<OfUser>(sorting);
  const things = createSorter<OfThing>(sorting);
  let openRun: RunId | undefined;

  const found = (place: number, stream: StreamName, type: string, fault: string) =>
    findings.found('impossibleEvents', `commit ${commitOfPlace(String(place))} (${stream}): ${type} ${fault}`, place);

  function note(event: DomainEvent, stream: StreamName, place: number): Fault {
    if (event.type === 'RunStarted' || event.type === 'RunEnded') {
      const before = openRun;
      openRun = event.type === 'RunStarted' ? event.runId : undefined;
      if (stream !== runsStream) return 'stands outside of the stream of runs';
      if (event.type === 'RunStarted') return before !== undefined && 'comes while another run is open';
      return before !== event.runId && 'ends a run that is not open';
    }
    if (event.type === 'SiteDescribed') return stream !== siteStream && 'stands outside of the stream of the site';
    if (event.type === 'RegistrationModeChanged') return stream !== registrationStream && 'is outside the registration stream';
    const id = userOfStream(stream);
    if (id === undefined) return 'stands outside of the stream of a user';
    const about = aboutOf(event);
    users.add(id, place, [event.type, about]);
    if (event.type === 'UserBlocked' || event.type === 'UserUnblocked') users.add(event.blockedId, place, [event.type, '', id]);
    if (event.type === 'MessageSent') for (const other of event.to) users.add(other, place, [event.type, about, id]);
    return false;
  }

  function groupOfUser(id: UserId): Group<OfUser> {
    const faultOf = judgeOfUser(id, namespace, things.add);
    return {
      take(each, place) {
        const fault = faultOf(each, place);
        if (fault) found(place, userStreamOf(id), each[0], fault);
      },
    };
  }

  function groupOfThing(): Group<OfThing> {
    const faultOf = judgeOfThing();
    let faultyPlace: number | undefined;
    return {
      take(each, place) {
        const fault = faultOf(each);
        // A message may go to several who are none.
        if (!fault || place === faultyPlace) return;
        faultyPlace = place;
        found(place, userStreamOf(each[1]), each[0], fault);
      },
    };
  }

  return {
    visit({ commit, stream, events }) {
      for (const [index, event] of events.entries()) {
        const place = placeOfEvent(commit, index);
        const fault = note(event, stream, place);
        if (fault) found(place, stream, event.type, fault);
      }
    },
    async finish() {
      await users.drain('events of users', (id) => groupOfUser(id as UserId));
      await things.drain('events of posts', groupOfThing);
    },
  };
}

/** A handle, another user, or a thing of the second round. Empty where the event only needs its user. */
function aboutOf(event: UserEvent): string {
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
    case 'PostDeleted':
      return `post ${event.postId}`;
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

function judgeOfUser(id: UserId, namespace: string, passOn: PassOn): (note: OfUser, place: number) => Fault {
  /** False where a block has ended the follow. The user's actor does not know that, and may end it or begin it again. */
  const follows = new Map<string, boolean>();
  const [blocked, blockedBy] = [new Set<string>(), new Set<string>()];
  let [isRegistered, isDeleted] = [false, false];

  function block(blocks: Set<string>, other: string): void {
    blocks.add(other);
    if (follows.has(other)) follows.set(other, false);
  }

  function faultOfOwn([type, about]: OfUser, place: number): Fault {
    switch (type) {
      case 'UserRegistered':
        return 'registers a second time';
      case 'UserFollowed':
        if (about === id) return 'follows the user itself';
        // That is allowed once the other account is deleted.
        if (follows.get(about)) passOn(`account ${about}`, place, [type, id, false]);
        else follows.set(about, !blocked.has(about) && !blockedBy.has(about));
        return false;
      case 'UserUnfollowed':
        return !follows.delete(about) && 'ends a follow that is none';
      case 'UserBlocked':
        block(blocked, about);
        return about === id && 'blocks the user itself';
      case 'UserUnblocked':
        blocked.delete(about);
        return false;
      case 'AccountDeleted':
        isDeleted = true;
        follows.clear();
        passOn(`account ${id}`, place, [type, id, false]);
        return false;
      default:
        if (about !== '') passOn(about, place, [type, id, type === 'PostDeleted' && isDeleted]);
        return false;
    }
  }

  return (note, place) => {
    const [type, about, by] = note;
    if (by !== undefined) {
      if (type === 'UserBlocked') block(blockedBy, by);
      else if (type === 'UserUnblocked') blockedBy.delete(by);
      else if (by === id || !isRegistered) passOn(about, place, [type, by, true]);
      return false;
    }
    if (isRegistered) return faultOfOwn(note, place);
    if (type !== 'UserRegistered') return 'comes before its user has registered';
    isRegistered = true;
    return id !== userIdOf(about as Handle, namespace) && 'registers a handle that belongs to another id';
  };
}

function judgeOfThing(): (note: OfThing) => Fault {
  /** Who has made it, or has deleted the account. */
  let owner: UserId | undefined;
  const passTo = (next: UserId | undefined): Fault => {
    owner = next;
    return false;
  };
  return ([type, by, isBarred]) => {
    switch (type) {
      case 'PostCreated':
        return owner ? 'gives the id of another post' : passTo(by);
      case 'PostEdited':
      case 'PollEnded':
        return owner !== by && 'changes what is no post of the user';
      case 'PostDeleted':
        return owner !== by || isBarred ? 'deletes what is no post of the user' : passTo(undefined);
      case 'MessageSent':
        if (isBarred) return 'goes to who is no other user';
        return owner ? 'gives the id of another message' : passTo(by);
      case 'MessageDeleted':
        return owner === by ? passTo(undefined) : 'deletes what is no message of the user';
      case 'ReportClosed':
        return !owner && 'closes a report that is none';
      case 'UserFollowed':
        return !owner && 'follows whom the user follows already';
      default:
        return passTo(by);
    }
  };
}
