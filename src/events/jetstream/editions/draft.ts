import type { DraftEdition } from '../../editions.ts';
import { LogCorrupt, LogUnavailable, type RecordedCommit } from '../../event-log.ts';
import { orUnavailable, type StreamInfo } from '../api.ts';
import { createEditionLog, type LogPorts } from '../edition-log.ts';
import { descriptorSubject, natsStreamOf, subjectOf } from '../message.ts';
import { withRetries } from '../retry.ts';
import { writeCommits } from '../write-messages.ts';
import { catchUp } from './catch-up.ts';
import type { CurrentEdition } from './current.ts';
import { syncDelayMs } from './durability.ts';
import { fencedFor } from './fence-edition.ts';
import { findAbsentReplicas, findNoHeadroom } from './obstacles.ts';
import { assertHasCommit } from './readers.ts';
import { changeState } from './state.ts';
import { completeSwitch, settleState, type CopyRoute } from './switch.ts';

/** How often new commits are copied while the draft waits to be synced. */
const catchUpIntervalMs = 1_000;

const superseded = () => new LogUnavailable('this copy of the event log was discarded, or another erasure has replaced it');

/** Returns the settings of a draft: those of the current edition, including whatever the operator has changed. */
export function draftConfig(space: string, edition: number, source: StreamInfo): object {
  if (fencedFor(source) !== undefined) throw superseded();
  const subjects = [descriptorSubject(space, edition), subjectOf(space, '*', edition)];
  return { ...source.config, name: natsStreamOf(space, edition), subjects };
}

/** Implements `DraftEdition` for a NATS stream that so far holds only the descriptor. */
export function createDraft(ports: LogPorts, current: CurrentEdition, route: CopyRoute): DraftEdition {
  const { api, space, clock, closing } = ports;
  const { from, to } = route;
  const stream = natsStreamOf(space, to);
  const log = createEditionLog(ports, to);
  /** A step that fails leaves the draft `busy`. It can then only be discarded, because activation would fill its gap unredacted. */
  let status: 'open' | 'busy' | 'prepared' = 'open';
  /** Only this object can announce the switch to its draft. Whichever of `activate` and `discard` sets this first excludes the other. */
  let fate: 'announced' | 'discarded' | undefined;
  let last: RecordedCommit | undefined;

  const copyNewCommits = (signal: AbortSignal) => catchUp(ports, route, last?.commit ?? 0, signal);

  function assertOpen(): void {
    if (status !== 'open') throw new LogUnavailable('this copy of the event log is finished, or an earlier write to it has failed');
  }

  async function append(commits: readonly RecordedCommit[]): Promise<void> {
    assertOpen();
    const next = (last?.commit ?? 0) + 1;
    const gap = commits.findIndex(({ commit }, index) => commit !== next + index);
    if (gap >= 0) throw new LogCorrupt(`commit ${next + gap} is missing from the log: found commit ${commits[gap]!.commit} instead`);
    status = 'busy';
    await writeCommits(ports, to, commits);
    last = commits.at(-1) ?? last;
    status = 'open';
  }

  async function prepare(signal = closing): Promise<void> {
    if (status === 'prepared') return;
    assertOpen();
    status = 'busy';
    await copyNewCommits(signal);
    for (const syncedAt = clock.monotonicMs() + syncDelayMs(ports); clock.monotonicMs() < syncedAt;) {
      await clock.sleep(catchUpIntervalMs, signal);
      await copyNewCommits(signal);
    }
    status = 'prepared';
  }

  /** The log may have lost its end in a power failure since the commits were appended. */
  async function assertSameHistory(): Promise<void> {
    const appended = last;
    if (appended === undefined) return;
    await current.run((source) => assertHasCommit(source, appended));
  }

  /** Rules out what could stall the switch, while it can still be called off. */
  async function assertReady(): Promise<void> {
    const source = await api.streamInfo(natsStreamOf(space, from));
    // This picks up settings that were changed during the copy, and proves that the fence, which is an update too, is permitted.
    await api.updateStream(stream, draftConfig(space, to, source));
    const problem = (await findAbsentReplicas(ports, stream)) ?? findNoHeadroom(await api.streamInfo(stream), natsStreamOf(space, from));
    if (problem !== undefined) throw new LogUnavailable(problem);
  }

  async function activate(confirm?: () => Promise<void>): Promise<{ pausedMs: number }> {
    await prepare();
    status = 'busy';
    await withRetries(ports, assertReady);
    await assertSameHistory();
    await copyNewCommits(closing);
    let startedAt = clock.monotonicMs();
    await withRetries(ports, async () => {
      const state = await settleState(ports);
      // The reply to an earlier attempt may have been lost.
      if (state.current === to) return;
      if (state.phase !== 'drafting' || state.latest !== to) throw superseded();
      // After an attempt whose outcome is unknown, the switch can no longer be canceled.
      if (fate === undefined) {
        await confirm?.();
        startedAt = clock.monotonicMs();
      }
      if (fate === 'discarded') throw superseded();
      fate = 'announced';
      await completeSwitch(ports, await changeState(ports, state, { phase: 'switching' }));
    });
    current.adopt(to);
    return { pausedMs: clock.monotonicMs() - startedAt };
  }

  async function discard(): Promise<void> {
    status = 'busy';
    fate ??= 'discarded';
    await log.close();
    if (closing.aborted) return;
    await withRetries(ports, async () => {
      // If the draft has filled the servers, the state cannot be changed until it is gone.
      if (fate === 'discarded') await api.deleteStream(stream);
      const state = await settleState(ports);
      // Otherwise the draft has been activated, or whoever replaced it deletes it.
      if (state.latest !== to || state.current === to) return;
      if (state.phase === 'drafting') await changeState(ports, state, { phase: 'idle' });
      await api.deleteStream(stream);
    });
  }

  return {
    log: { ...log, append: () => Promise.reject(new LogUnavailable('a draft of the event log is read-only')) },
    append: (commits) => orUnavailable(append(commits)),
    prepare: (signal) => orUnavailable(prepare(signal)),
    activate: (confirm) => orUnavailable(activate(confirm)).finally(() => log.close()),
    discard: () => orUnavailable(discard()),
  };
}
