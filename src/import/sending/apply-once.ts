import type { CommandRequest } from '../../actors/command-attempt.ts';
import type { CommandClient } from '../../actors/command-client.ts';
import type { Command } from '../../actors/decider.ts';
import type { CommandReply } from '../../actors/messages.ts';
import { LogUnavailable, type EventLog } from '../../events/event-log.ts';
import { userStreamOf, type CommandId, type UserId } from '../../events/ids.ts';
import { lastPositionOf, type Position } from '../../events/position.ts';
import { isImportCommandId } from '../authors.ts';
import { followsEndedBy, isShutOut } from '../../network/graph/follows/ended.ts';
import { subjectOf, UndoneSubjects } from './undone.ts';

// An import's command ids derive from its content, but an actor forgets them after a day. A later import would then repeat a follow, a like
// or a block that the user has undone. The log keeps every command id, so the import looks them up there. The log also shows what
// a user has undone that no import had made.

type Commands = Pick<CommandClient, 'sendAll'>;

/** Undefined if a user's stream has only import commands, so that the user has undone nothing. */
type History = { readonly applied: ReadonlySet<CommandId>; readonly undone: ReadonlySet<string>; readonly position: Position } | undefined;

/** The users whom someone has removed as followers or blocked, each with the position of that event. */
type ShutOut = ReadonlyMap<UserId, Position> | undefined;

/** Actors recognize these at any time, by the id of what they create. */
const recognized = new Set<Command['type']>(['RegisterUser', 'CreatePost', 'ImportPost', 'EditPost', 'SendMessage']);

/** About 100 MB. Beyond it, streams are read again. */
const cachedIdsMax = 1_000_000;

/**
 * Returns a client for one import, which does not send what an earlier import has applied or a user has undone. With `readsFollowees`, that
 * includes the follows that the followee has ended. A member's import reads nobody else's stream: the member could follow again anyway.
 */
export function applyOnce(commands: Commands, log: Pick<EventLog, 'read' | 'id'>, { readsFollowees = false } = {}): Commands {
  const histories = new Map<UserId, History>();
  const shutOut = new Map<UserId, ShutOut>();
  let cachedIds = 0;

  async function historyOf(user: UserId): Promise<History> {
    if (histories.has(user)) return histories.get(user);
    const history = await readHistory(log, user);
    if (cachedIds > cachedIdsMax) {
      for (const [other, cached] of histories) if (cached) histories.delete(other);
      cachedIds = 0;
    }
    cachedIds += history ? history.applied.size + history.undone.size : 0;
    histories.set(user, history);
    return history;
  }

  /** Returns a position if the request must not be sent. */
  async function findSettled(user: UserId, history: History, request: CommandRequest): Promise<Position | undefined> {
    const { command, commandId } = request;
    if (history && ((isRevocable(request) && history.applied.has(commandId)) || history.undone.has(subjectOf(command) ?? '')))
      return history.position;
    if (!readsFollowees || command.type !== 'FollowUser') return undefined;
    if (!shutOut.has(command.followeeId)) shutOut.set(command.followeeId, await readShutOut(log, command.followeeId));
    return shutOut.get(command.followeeId)?.get(user);
  }

  return {
    async sendAll(user, requests) {
      let history: History;
      const settled: (Position | undefined)[] = [];
      try {
        if (requests.some((each) => isRevocable(each) || subjectOf(each.command) !== undefined)) {
          history = await historyOf(user);
          for (const request of requests) settled.push(await findSettled(user, history, request));
        }
      } catch (error) {
        if (error instanceof LogUnavailable) return requests.map(() => ({ outcome: 'unavailable', reason: 'log-unavailable' }));
        throw error;
      }
      // `clientChose` records the id even if the command changes nothing, such as a follow that the user had made here already.
      const [first, ...others] = requests
        .filter((_, at) => settled[at] === undefined)
        .map((each) => (history ? { ...each, clientChose: isRevocable(each) } : each));
      const replies: CommandReply[] = first ? [...(await commands.sendAll(user, [first, ...others]))] : [];
      if (first?.command.type === 'RegisterUser' && replies[0]?.outcome === 'accepted' && !replies[0].repeated) {
        histories.set(user, undefined);
        shutOut.set(user, undefined);
      }
      return requests.map((_, at) => (settled[at] ? { outcome: 'accepted', repeated: true, position: settled[at] } : replies.shift()!));
    },
  };
}

/** An `UpdateProfile` without fields only asks whether the user is active. */
const isRevocable = ({ command }: CommandRequest): boolean => !recognized.has(command.type) && Object.keys(command).length > 1;

async function readHistory(log: Pick<EventLog, 'read' | 'id'>, user: UserId): Promise<History> {
  const applied = new Set<CommandId>();
  const undone = new UndoneSubjects();
  let position: Position | undefined;
  for await (const commits of log.read(userStreamOf(user))) {
    for (const commit of commits) {
      undone.apply(commit);
      const id = commit.metadata?.commandId;
      if (id === undefined || !isImportCommandId(id)) position = lastPositionOf(log.id, commit);
      else if (commit.events[0].type !== 'PostCreated') applied.add(id);
    }
  }
  return position && { applied, undone: undone.subjects, position };
}

async function readShutOut(log: Pick<EventLog, 'read' | 'id'>, user: UserId): Promise<ShutOut> {
  let found: Map<UserId, Position> | undefined;
  for await (const commits of log.read(userStreamOf(user)))
    for (const commit of commits)
      for (const { otherId } of commit.events.flatMap(followsEndedBy).filter(isShutOut))
        (found ??= new Map()).set(otherId, lastPositionOf(log.id, commit));
  return found;
}
