import type { CommandRequest } from '../../actors/command-attempt.ts';
import type { CommandClient } from '../../actors/command-client.ts';
import type { Command } from '../../actors/decider.ts';
import type { CommandReply } from '../../actors/messages.ts';
import { LogUnavailable, type EventLog } from '../../events/event-log.ts';
import { userStreamOf, type CommandId, type UserId } from '../../events/ids.ts';
import { lastPositionOf, type Position } from '../../events/position.ts';
import { isImportCommandId } from '../authors.ts';

// An import's command ids derive from its content, but an actor forgets them after a day. A later import would then repeat a follow, a like
// or a block that the user has undone. The log keeps every command id, so the import looks them up there.

type Commands = Pick<CommandClient, 'sendAll'>;

/** The ids of the import commands in a user's stream. Undefined if the stream has nothing else, so that the user has undone nothing. */
type History = { readonly applied: ReadonlySet<CommandId>; readonly position: Position } | undefined;

/** Actors recognize these at any time, by the id of what they create. */
const recognized = new Set<Command['type']>(['RegisterUser', 'CreatePost', 'ImportPost', 'EditPost', 'SendMessage']);

/** About 100 MB. Beyond it, streams are read again. */
const cachedIdsMax = 1_000_000;

/** Returns a client for one import, which does not send what an earlier import has applied. */
export function applyOnce(commands: Commands, log: Pick<EventLog, 'read' | 'id'>): Commands {
  const histories = new Map<UserId, History>();
  let cachedIds = 0;

  async function historyOf(user: UserId): Promise<History> {
    if (histories.has(user)) return histories.get(user);
    const history = await readHistory(log, user);
    if (cachedIds > cachedIdsMax) {
      for (const [other, cached] of histories) if (cached) histories.delete(other);
      cachedIds = 0;
    }
    cachedIds += history?.applied.size ?? 0;
    histories.set(user, history);
    return history;
  }

  return {
    async sendAll(user, requests) {
      let history: History;
      try {
        history = requests.some(isRevocable) ? await historyOf(user) : undefined;
      } catch (error) {
        if (error instanceof LogUnavailable) return requests.map(() => ({ outcome: 'unavailable', reason: 'log-unavailable' }));
        throw error;
      }
      if (history === undefined) {
        const replies = await commands.sendAll(user, requests);
        const [reply] = replies;
        if (requests[0].command.type === 'RegisterUser' && reply?.outcome === 'accepted' && !reply.repeated) histories.set(user, undefined);
        return replies;
      }
      const isApplied = (request: CommandRequest) => isRevocable(request) && history.applied.has(request.commandId);
      // `clientChose` records the id even if the command changes nothing, such as a follow that the user had made here already.
      const [first, ...others] = requests.filter((each) => !isApplied(each)).map((each) => ({ ...each, clientChose: isRevocable(each) }));
      const replies: CommandReply[] = first ? [...(await commands.sendAll(user, [first, ...others]))] : [];
      return requests.map((each) =>
        isApplied(each) ? { outcome: 'accepted', repeated: true, position: history.position } : replies.shift()!,
      );
    },
  };
}

/** An `UpdateProfile` without fields only asks whether the user is active. */
const isRevocable = ({ command }: CommandRequest): boolean => !recognized.has(command.type) && Object.keys(command).length > 1;

async function readHistory(log: Pick<EventLog, 'read' | 'id'>, user: UserId): Promise<History> {
  const applied = new Set<CommandId>();
  let position: Position | undefined;
  for await (const commits of log.read(userStreamOf(user))) {
    for (const commit of commits) {
      const id = commit.metadata?.commandId;
      if (id === undefined || !isImportCommandId(id)) position = lastPositionOf(log.id, commit);
      else if (commit.events[0].type !== 'PostCreated') applied.add(id);
    }
  }
  return position && { applied, position };
}
