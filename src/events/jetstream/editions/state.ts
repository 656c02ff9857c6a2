import { LogCorrupt } from '../../event-log.ts';
import { ignoreExistingStream, ignoreMissingStream, type StoredMessage, type StreamInfo } from '../api.ts';
import { expectingLast } from '../fence.ts';
import { firstEdition } from '../message.ts';
import { rejectIfRefused, type SpacePorts } from '../write-messages.ts';

// The first erasure creates a small NATS stream, STARLING-EDITIONS_<space>, whose last message says which edition is the log. Every change
// is a compare-and-swap, so its safety does not depend on any lock.
//
//   idle ──begin──▶ drafting ──activate──▶ switching ──any process──▶ idle, with `current` = `latest`
//     ▲─────discard────┘
//
// Numbers are never reused. An edition up to `latest` that is neither current nor the draft can never become either, so it is safe to delete
// even on the evidence of an outdated state.

const phases = ['idle', 'drafting', 'switching'] as const;

export interface EditionState {
  readonly phase: (typeof phases)[number];
  readonly current: number;
  /** The highest number given out. Unless the phase is `idle`, this is the draft. */
  readonly latest: number;
}

export interface StoredState extends EditionState {
  /** The sequence of the message, or 0 if there is none. */
  readonly revision: number;
  /** On the server's clock. */
  readonly storedAt?: number | undefined;
}

export const stateStreamOf = (space: string): string => `STARLING-EDITIONS_${space}`;
export const stateSubjectOf = (space: string): string => `starling.${space}.editions`;

/** Some NATS accounts require a limit on every stream. At this size, the oldest states are dropped. */
const stateBytesMax = 64 * 1024;

/** Creates the stream unless it exists, with the replicas and placement of the log. */
export async function createStateStream({ api, space }: SpacePorts, { num_replicas, placement }: StreamInfo['config']): Promise<void> {
  if (await api.streamInfo(stateStreamOf(space)).catch(ignoreMissingStream)) return;
  const config = {
    description: 'Records which stream holds the Starling event log. Do not delete it.',
    subjects: [stateSubjectOf(space)],
    storage: 'file',
    num_replicas,
    placement,
    max_bytes: stateBytesMax,
    deny_delete: true,
    deny_purge: true,
    allow_direct: true,
  };
  await api.createStream(stateStreamOf(space), config).catch(ignoreExistingStream);
}

export async function readState({ api, space }: SpacePorts): Promise<StoredState> {
  return decodeState(space, await api.lastMessage(stateStreamOf(space)).catch(ignoreMissingStream));
}

/** Needs no leader, but may be outdated. Fails at once if the log has never been erased. */
export async function readStateFromReplica({ api, space }: SpacePorts): Promise<StoredState> {
  return decodeState(space, await api.lastMessageFromReplica(stateStreamOf(space), stateSubjectOf(space)));
}

/** @throws {JetStreamError} if the state is no longer `before`. */
export async function changeState({ api, space }: SpacePorts, before: StoredState, change: Partial<EditionState>): Promise<StoredState> {
  const { phase, current, latest } = { ...before, ...change };
  const data = Buffer.from(JSON.stringify({ phase, current, latest }));
  try {
    return { phase, current, latest, revision: await api.publish(stateSubjectOf(space), data, expectingLast(before.revision)) };
  } catch (error) {
    rejectIfRefused(stateStreamOf(space), error);
    throw error;
  }
}

function decodeState(space: string, message: StoredMessage | undefined): StoredState {
  if (message === undefined) return { phase: 'idle', current: firstEdition, latest: firstEdition, revision: 0 };
  try {
    const { phase, current, latest } = JSON.parse(Buffer.from(message.data).toString()) as EditionState;
    if (phases.includes(phase) && Number.isSafeInteger(current) && Number.isSafeInteger(latest))
      return { phase, current, latest, revision: message.sequence, storedAt: message.storedAt };
  } catch {
    // Reported below.
  }
  throw new LogCorrupt(`the last message of the NATS stream ${stateStreamOf(space)} was not written by this version of Starling`);
}
