import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import type { StreamName } from '../../ids.ts';
import { ignoreMissingStream } from '../api.ts';
import type { LogPorts } from '../edition-log.ts';
import { decodeMessage, descriptorSubject, editionOf, firstEdition, natsStreamOf, subjectOf } from '../message.ts';
import type { SpacePorts } from '../write-messages.ts';
import { syncDelayMs } from './durability.ts';
import { fencedFor, findEnd } from './fence-edition.ts';
import { findAbsentReplicas } from './obstacles.ts';
import { withProbeStream } from './probe-stream.ts';
import { isSameCommit } from './readers.ts';
import { changeState, readState, stateStreamOf, stateSubjectOf, type StoredState } from './state.ts';
import { settleState, type CopyRoute } from './switch.ts';

export async function listEditions({ api, space }: SpacePorts): Promise<number[]> {
  return (await api.streamNames(`starling.${space}.>`)).flatMap((stream) => editionOf(space, stream) ?? []);
}

/** Implements `LogEditions.removeOthers`. */
export async function removeOthers(ports: LogPorts, signal: AbortSignal): Promise<void> {
  const { api, space } = ports;
  let state = await settleState(ports);
  if (state.revision === 0) return;
  if (state.phase === 'drafting') state = await changeState(ports, state, { phase: 'idle' });
  const { current, latest } = state;
  const others = (await listEditions(ports)).filter((edition) => edition !== current && edition <= latest);
  // A server that is absent would keep its files, and once the stream is deleted, nothing records which servers had it.
  await Promise.all([current, ...others].map((edition) => assertPresent(ports, natsStreamOf(space, edition)).catch(ignoreMissingStream)));
  if (others.some((edition) => edition < current)) await waitUntilSynced(ports, state, signal);
  const info = await api.streamInfo(natsStreamOf(space, current));
  if (fencedFor(info) !== undefined || (await readState(ports)).current !== current)
    throw new LogUnavailable('the event log has switched to another NATS stream in the meantime: try again');
  if (current !== firstEdition) await reserveFirstSubjects(ports);
  for (const edition of others) {
    if (edition < current) await assertReplaced(ports, edition, current);
    await api.deleteStream(natsStreamOf(space, edition));
  }
  // Servers apply changes to streams in order, so one that has joined a newer stream has applied the deletions.
  if (info.config.num_replicas > 1) await withProbeStream(ports, info.config, 1, (stream) => assertPresent(ports, stream));
}

async function assertPresent(ports: SpacePorts, stream: string): Promise<void> {
  const problem = await findAbsentReplicas(ports, stream);
  if (problem !== undefined) throw new LogUnavailable(problem);
}

/** Waits until the last commits of the copy, and the state that points to it, are on disk. */
async function waitUntilSynced(ports: LogPorts, { storedAt }: StoredState, signal: AbortSignal): Promise<void> {
  const { ts } = await ports.api.streamInfo(stateStreamOf(ports.space));
  const ageMs = ts === undefined || storedAt === undefined ? 0 : Math.max(0, Date.parse(ts) - storedAt);
  if (ageMs < syncDelayMs(ports)) await ports.clock.sleep(syncDelayMs(ports) - ageMs, signal);
  signal.throwIfAborted();
}

/** The last line of defense: never deletes a former edition that has a commit that the current one lacks. */
async function assertReplaced(ports: LogPorts, edition: number, current: number): Promise<void> {
  const { api, space } = ports;
  const stream = natsStreamOf(space, edition);
  const end = await findEnd(ports, edition).catch(ignoreMissingStream);
  if (end === undefined) return;
  const stray = await api.nextMessage(stream, subjectOf(space, '*', edition), end + 1).catch(ignoreMissingStream);
  if (stray === undefined && (await hasCounterpart(ports, { from: edition, to: current }, end))) return;
  throw new LogCorrupt(
    `the NATS stream ${stream} was not deleted, because it has commits that are missing from its successor ${natsStreamOf(space, current)}: ` +
      `save it with "nats stream backup", run "starling verify", and then delete it with "nats stream rm"`,
  );
}

async function hasCounterpart({ api, space, eventTypes }: LogPorts, { from, to }: CopyRoute, sequence: number): Promise<boolean> {
  const [original, copy] = await Promise.all([from, to].map((edition) => api.messageFromLeader(natsStreamOf(space, edition), sequence)));
  if (original === undefined || copy === undefined) return false;
  return (
    Buffer.compare(original.data, copy.data) === 0 || isSameCommit(decodeMessage(original, eventTypes), decodeMessage(copy, eventTypes))
  );
}

/**
 * Releases that know no editions create an empty log if the first stream is missing. NATS refuses that while another stream has an
 * overlapping subject, so the state stream takes one over before the deletion. Nothing is ever published to it.
 */
async function reserveFirstSubjects({ api, space }: SpacePorts): Promise<void> {
  const setSubjects = async (stream: string, subjects: readonly string[]) =>
    api.updateStream(stream, { ...(await api.streamInfo(stream)).config, subjects });
  await setSubjects(natsStreamOf(space), [descriptorSubject(space)]).catch(ignoreMissingStream);
  await setSubjects(stateStreamOf(space), [stateSubjectOf(space), subjectOf(space, '~reserved' as StreamName)]);
}
