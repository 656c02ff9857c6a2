import { LogCorrupt } from '../../event-log.ts';
import { replyTimeoutMs, type StoredMessage } from '../api.ts';
import { lastSequenceIn } from '../fence.ts';
import { commitOf, EditionEnded, isEndMarker, natsStreamOf, translateSubject } from '../message.ts';
import { windowMessagesMax, writeMessages, type SpacePorts } from '../write-messages.ts';
import { fenceEdition, fencedFor, findEnd } from './fence-edition.ts';
import { changeState, readState, type StoredState } from './state.ts';

// Once the state is `switching`, there is no way back. Any process fences the current edition, copies the commits that the draft lacks,
// and records the draft as current. Every step has the same result whoever performs it, however often and however late.

const pollMs = 20;

/**
 * Returns the state once no switch is in progress. If another process does not complete a switch within `patienceMs`, this one does.
 */
export async function settleState(ports: SpacePorts, patienceMs = 0): Promise<StoredState> {
  const { clock } = ports;
  const helpAt = clock.monotonicMs() + patienceMs;
  for (;;) {
    const state = await readState(ports);
    try {
      if (!(await isSwitching(ports, state))) return state;
      if (clock.monotonicMs() < helpAt) await clock.sleep(pollMs);
      else return await completeSwitch(ports, state);
    } catch (error) {
      // A faster process may have completed the switch, and even deleted the former edition.
      if (lastSequenceIn(error) === 'busy' && clock.monotonicMs() < helpAt + replyTimeoutMs) await clock.sleep(pollMs);
      else if ((await readState(ports)).revision === state.revision) throw error;
    }
  }
}

/** A power failure can undo the latest changes of the state but keep the fence. The draft may then have commits that exist nowhere else. */
async function isSwitching({ api, space }: SpacePorts, { phase, current, latest }: StoredState): Promise<boolean> {
  if (phase !== 'drafting') return phase === 'switching';
  return fencedFor(await api.streamInfo(natsStreamOf(space, current))) === latest;
}

export async function completeSwitch(ports: SpacePorts, state: StoredState): Promise<StoredState> {
  const { current: from, latest: to } = state;
  await shrinkBacklog(ports, { from, to });
  const end = await fenceEdition(ports, from, to);
  await copyRange(ports, { from, to }, await lastSequenceOf(ports, to), end);
  return changeState(ports, state, { phase: 'idle', current: to });
}

/** If the process that announced the switch died before the fence, the log may have grown for days. Writers must not wait for all that. */
async function shrinkBacklog(ports: SpacePorts, route: CopyRoute): Promise<void> {
  for (let previous = Infinity; ;) {
    const [after, last] = await Promise.all([lastSequenceOf(ports, route.to), lastSequenceOf(ports, route.from)]);
    const backlog = last - after;
    if (backlog <= windowMessagesMax || backlog >= previous || (await findEnd(ports, route.from)) !== undefined) return;
    await copyRange(ports, route, after, last);
    previous = backlog;
  }
}

export async function lastSequenceOf({ api, space }: SpacePorts, edition: number): Promise<number> {
  return (await api.lastMessage(natsStreamOf(space, edition)))?.sequence ?? 0;
}

/** The numbers of the source and target editions. */
export interface CopyRoute {
  readonly from: number;
  readonly to: number;
}

/** Copies the messages after the sequence `after`, up to `last`. It uses no consumer, whose creation can stall for seconds. */
export async function copyRange(ports: SpacePorts, route: CopyRoute, after: number, last: number): Promise<void> {
  const read = async (sequence: number) => {
    const message = await ports.api.messageFromLeader(natsStreamOf(ports.space, route.from), sequence);
    if (message === undefined) throw new LogCorrupt(`commit ${commitOf(sequence)} is missing from the log`);
    return message;
  };
  for (let done = after; done < last; done += windowMessagesMax) {
    const reads = Array.from({ length: Math.min(windowMessagesMax, last - done) }, (_, index) => read(done + index + 1));
    await copyMessages(ports, route, await Promise.all(reads));
  }
}

/** Copies the bytes without decoding them, so a process can copy events that it does not know. */
export async function copyMessages(ports: SpacePorts, { from, to }: CopyRoute, messages: readonly StoredMessage[]): Promise<void> {
  if (messages.some(isEndMarker)) throw new EditionEnded();
  const copies = messages.map((message) => ({ ...message, subject: translateSubject(ports.space, message.subject, from, to) }));
  return writeMessages(ports, to, copies);
}
