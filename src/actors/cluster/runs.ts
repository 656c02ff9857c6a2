import type { Clock } from '../../platform/clock.ts';
import {
  AppendOutcomeUnknown,
  WrongExpectedVersion,
  type EventLog,
  type ExpectedVersion,
  type NewCommit,
  type RecordedCommit,
} from '../../events/event-log.ts';
import type { RunEvent } from '../../events/event-types.ts';
import { newRunId, runsStream, type RunId } from '../../events/ids.ts';
import type { Random } from '../../platform/random.ts';
import type { Membership } from './members.ts';

/** The number of attempts to record the start or end of a run when other nodes append concurrently. */
const attemptsMax = 5;

export interface Run {
  readonly id: RunId;
  /** False if this node joined a run that another node started. */
  readonly startedByThisNode: boolean;
}

interface RunsState {
  readonly head: ExpectedVersion;
  readonly open: { readonly id: RunId; readonly startedAt: number } | undefined;
}

/**
 * Starts a run, which is a period of continuous operation of the cluster, or joins the open run if a live node belongs to it.
 * A run that a crash left open is closed in the same commit, with the time of the log's last event. If several nodes start a run
 * concurrently, the expected version lets one of them win, and the others join its run.
 */
export async function beginRun(ports: {
  log: EventLog;
  clock: Clock;
  random: Random;
  label: string;
  membership: Pick<Membership, 'nodeId' | 'members' | 'setRun'>;
}): Promise<Run> {
  const { membership } = ports;
  const id = newRunId(ports.clock, ports.random);
  // Announce the run before appending it, so that a node that finds it in the log does not consider it abandoned.
  membership.setRun(id);
  const run = await begin(id, ports);
  if (!run.startedByThisNode) membership.setRun(run.id);
  return run;
}

async function begin(id: RunId, ports: Parameters<typeof beginRun>[0]): Promise<Run> {
  const { log, clock, label, membership } = ports;
  const started: RunEvent = { type: 'RunStarted', runId: id, label };
  let previousRunId: RunId | undefined;

  for (let attempts = 0; attempts < attemptsMax; attempts++) {
    const current = await readRunsState(log);
    if (current.open?.id === id) return { id, startedByThisNode: true };
    // A run that was opened since the previous attempt belongs to the node that won the race.
    const lostRace = attempts > 0 && current.open?.id !== previousRunId;
    if (current.open && (lostRace || hasOtherMembers(current.open.id, membership)))
      return { id: current.open.id, startedByThisNode: false };
    previousRunId = current.open?.id;
    const time = clock.now();
    if (current.open === undefined) {
      if (await tryAppend(log, current, { time, events: [started] })) return { id, startedByThisNode: true };
    } else {
      // A fast clock may have given the last event, or the start of the run, a time in the future.
      const endedAt = Math.min(time, Math.max(current.open.startedAt, (await log.tail())?.time ?? 0));
      const end: RunEvent = { type: 'RunEnded', runId: current.open.id, endedAt };
      if (await tryAppend(log, current, { time, events: [end, started] })) return { id, startedByThisNode: true };
    }
  }
  throw new AppendOutcomeUnknown('cannot start the run: every append conflicted or had an unknown outcome');
}

/** Ends a run, unless other nodes still belong to it or it has already ended. */
export async function endRun(ports: {
  log: EventLog;
  clock: Clock;
  run: RunId;
  membership: Pick<Membership, 'nodeId' | 'members' | 'setRun'>;
}): Promise<void> {
  const { log, clock, run, membership } = ports;
  membership.setRun(null);
  if (hasOtherMembers(run, membership)) return;
  for (let attempts = 0; attempts < attemptsMax; attempts++) {
    const current = await readRunsState(log);
    if (current.open?.id !== run) return;
    const time = clock.now();
    if (await tryAppend(log, current, { time, events: [{ type: 'RunEnded', runId: run, endedAt: time }] })) return;
  }
  throw new AppendOutcomeUnknown('cannot end the run: every append conflicted or had an unknown outcome');
}

function hasOtherMembers(run: RunId, membership: Pick<Membership, 'nodeId' | 'members'>): boolean {
  return membership.members().some((member) => member.id !== membership.nodeId && member.run === run && member.phase !== 'leaving');
}

/** Returns true if the commit was definitely appended. Otherwise the caller must read the stream again before retrying. */
async function tryAppend(log: EventLog, current: RunsState, commit: NewCommit): Promise<boolean> {
  try {
    await log.append(runsStream, current.head, commit);
    return true;
  } catch (error) {
    if (error instanceof WrongExpectedVersion || error instanceof AppendOutcomeUnknown) return false;
    throw error;
  }
}

/** Only the last event is needed: a run is open if that event is `RunStarted`. */
async function readRunsState(log: EventLog): Promise<RunsState> {
  const head = await log.head(runsStream);
  let last: RecordedCommit | undefined;
  if (head !== 'no-stream') for await (const batch of log.read(runsStream, head.version)) last = batch.at(-1) ?? last;
  if (last === undefined) return { head: 'no-stream', open: undefined };
  const event = last.events.at(-1);
  return { head, open: event?.type === 'RunStarted' ? { id: event.runId, startedAt: last.time } : undefined };
}
