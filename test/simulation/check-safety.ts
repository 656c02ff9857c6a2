import assert from 'node:assert/strict';
import { fingerprintOf, type Command } from '../../src/actors/decider.ts';
import type { CommandReply } from '../../src/actors/messages.ts';
import type { EventLog, RecordedCommit } from '../../src/events/event-log.ts';
import type { UserEvent } from '../../src/events/event-types.ts';
import { userStreamOf, type CommandId, type UserId } from '../../src/events/ids.ts';
import { lastPositionOf } from '../../src/events/position.ts';
import { decider, type UserState } from '../../src/network/commands.ts';

/**
 * One entry of the client history. The stream had `commitsBefore` commits when the command was sent, and `commitsAfter` when the reply
 * arrived.
 */
export interface Sent {
  readonly userId: UserId;
  readonly commandId: CommandId;
  readonly clientChose: boolean;
  readonly command: Command;
  readonly commitsBefore: number;
  readonly commitsAfter: number;
  readonly reply: CommandReply;
}

/**
 * Checks that the replies are linearizable with respect to the log, and that no command took effect twice.
 * `duplicated` lists the commands that the network duplicated, since each copy may be decided separately.
 * @throws on the first violation.
 */
export async function checkSafety(
  log: EventLog,
  users: readonly UserId[],
  sent: readonly Sent[],
  duplicated: ReadonlySet<CommandId> = new Set(),
): Promise<void> {
  for (const userId of users) {
    const commits: RecordedCommit[] = [];
    for await (const batch of log.read(userStreamOf(userId))) commits.push(...batch);
    checkStream(
      log,
      userId,
      commits,
      sent.filter((each) => each.userId === userId),
      duplicated,
    );
  }
}

function checkStream(
  log: EventLog,
  userId: UserId,
  commits: readonly RecordedCommit[],
  sent: readonly Sent[],
  duplicated: ReadonlySet<CommandId>,
): void {
  const explained = new Set<Sent>();
  const byId = new Map<CommandId, RecordedCommit>();
  let state = decider.initial(userId);
  let version = -1;

  for (let length = 0; length <= commits.length; length++) {
    // Every reply must be consistent with some state of the stream between the request and the reply.
    for (const each of sent) {
      if (
        each.commitsBefore <= length &&
        length <= each.commitsAfter &&
        isConsistent(log, each, state, byId.get(each.commandId), commits[length - 1])
      ) {
        explained.add(each);
      }
    }
    const commit = commits[length];
    if (commit === undefined) break;
    assert.equal(commit.firstVersion, version + 1, 'versions must be consecutive');
    assert(commit.metadata, 'every commit must have a command id');
    const { commandId, fingerprint } = commit.metadata;
    assert(!byId.has(commandId), `${commandId} has two effects`);
    const requests = sent.filter((each) => each.commandId === commandId && fingerprintOf(each.command, decider) === fingerprint);
    assert(requests.length > 0, `no client sent the command that is recorded as ${commandId}`);
    assert(
      requests.some((request) => isDecision(request, state, commit.events as readonly UserEvent[])),
      `${commandId} was not decided on the current state of its stream`,
    );
    byId.set(commandId, commit);
    state = (commit.events as readonly UserEvent[]).reduce(decider.evolve, state);
    version += commit.events.length;
  }

  for (const each of sent) {
    if (each.reply.outcome !== 'accepted' && each.reply.outcome !== 'rejected') continue;
    assert(
      explained.has(each),
      `${each.commandId} got the reply ${JSON.stringify(each.reply)}, which is inconsistent with every state at that time`,
    );
    if (each.reply.outcome !== 'rejected' || each.reply.rejection === 'command-id-reused') continue;
    const executed = byId.get(each.commandId);
    const others = duplicated.has(each.commandId) || sent.some((other) => other !== each && other.commandId === each.commandId);
    assert(executed === undefined || others, `${each.commandId} was rejected and has an effect`);
  }
}

function isDecision({ command, clientChose }: Sent, state: UserState, events: readonly UserEvent[]): boolean {
  const decision = decider.decide(command, state);
  if (!decision.accepted) return false;
  const wanted: readonly UserEvent[] = decision.events.length === 0 && clientChose ? [{ type: 'CommandNoted' }] : decision.events;
  // Ignore post ids, which are generated for each attempt.
  const plain = (each: readonly UserEvent[]) =>
    JSON.stringify(each.map((event) => (event.type === 'PostCreated' ? { ...event, postId: '' } : event)));
  return plain(wanted) === plain(events);
}

/**
 * Returns whether the reply is valid in this state. `outcome` is the commit with the same command id, and `last` is the stream's last
 * commit.
 */
function isConsistent(
  log: EventLog,
  sent: Sent,
  state: UserState,
  outcome: RecordedCommit | undefined,
  last: RecordedCommit | undefined,
): boolean {
  const { reply, command } = sent;
  const same = outcome?.metadata?.fingerprint === fingerprintOf(command, decider);
  if (reply.outcome === 'rejected') {
    if (outcome !== undefined) return reply.rejection === 'command-id-reused' && !same;
    const decision = decider.decide(command, state);
    return !decision.accepted && decision.rejection === reply.rejection;
  }
  if (reply.outcome !== 'accepted') return false;
  const reference = outcome ?? last;
  if (reference === undefined || JSON.stringify(reply.position) !== JSON.stringify(lastPositionOf(log.id, reference))) return false;
  if (outcome === undefined) {
    const decision = decider.decide(command, state);
    return !sent.clientChose && decision.accepted && decision.events.length === 0;
  }
  const created = outcome.events.find((event) => event.type === 'PostCreated');
  return same && (created === undefined || created.postId === reply.postId);
}
