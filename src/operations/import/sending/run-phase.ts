import type { Wanted } from '../../../actors/command-attempt.ts';
import type { NonEmpty } from '../../../events/event-log.ts';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { fullSpeed, type Throttle } from '../../../platform/throttle.ts';
import type { Progress } from '../../jobs/context.ts';
import type { FileUser } from '../users.ts';
import type { Absent } from './absent.ts';
import { forEachInLanes } from './lanes.ts';
import { type Sender, type Sent, sendCommands } from './send-commands.ts';

/** Lines that an import reads ahead, to find users who are not busy: of posts a few megabytes, and 128 at the most. */
const importAheadMax = 16_384;
/** An import reports its progress each time so many more commands have their answer. */
const commandsPerReport = 256;
/** Commands of one user in one message while people are served. No rest helps those who wait while hundreds are decided in one turn. */
const gentleTogetherMax = 4;

/** One command for each item. */
export interface Phase<T> {
  readonly name: string;
  readonly total: number;
  readonly items: AsyncIterable<readonly T[]>;
  readonly userOf: (item: T) => FileUser;
  /** Whom else it concerns. */
  readonly otherOf?: (item: T) => FileUser | undefined;
  readonly wantedOf: (item: T) => Wanted;
  /** Known to be carried out: it is only counted. */
  readonly isDone?: (item: T) => boolean;
  /** Worth a report of its own. */
  readonly isSlow?: (item: T) => boolean;
  readonly aheadMax?: number;
  /** Commands in one message, if they are too large for the usual number. */
  readonly togetherMax?: number;
  /** Holds a command back until those that it builds on are in the log. */
  readonly inTurn?: (items: NonEmpty<T>, send: () => Promise<void>) => Promise<void>;
  /** What is asked of a user whose command was carried out before. */
  readonly thenAsk?: (item: T) => Wanted;
}

export interface PhaseContext extends Sender {
  readonly idOf: (user: FileUser) => UserId;
  readonly absent: Absent;
  readonly inFlightMax: number;
  readonly throttle?: Throttle;
  report(progress: Progress): void;
}

export interface PhaseResult {
  /** Without those that concern somebody who is away. */
  readonly done: number;
  /** How many of these had been carried out before. */
  readonly known: number;
}

export async function runPhase<T>(phase: Phase<T>, context: PhaseContext): Promise<PhaseResult> {
  const { name, total, userOf, otherOf = () => undefined, wantedOf, aheadMax = importAheadMax, thenAsk } = phase;
  const { inTurn = (_, work) => work(), isDone, isSlow } = phase;
  const { idOf, absent, inFlightMax, throttle = fullSpeed, signal } = context;
  let seen = 0;
  let told = 0;
  let leftOut = 0;
  let known = 0;
  const tell = (): void => context.report({ phase: name, done: (told = seen), total, unit: 'commands' });

  async function* present(): AsyncGenerator<readonly T[]> {
    for await (const batch of phase.items) {
      const kept = batch.filter((item) => !absent.has(userOf(item)) && !absent.has(otherOf(item)));
      leftOut += batch.length - kept.length;
      const open = isDone ? kept.filter((item) => !isDone(item)) : kept;
      known += kept.length - open.length;
      seen += batch.length - open.length;
      yield open;
    }
  }

  const sendAll = async ([first, ...others]: NonEmpty<T>): Promise<void> => {
    const user = userOf(first);
    const sent = await sendCommands(context, idOf(user), [wantedOf(first), ...others.map(wantedOf)]);
    const { absence }: Sent = sent.known > 0 && thenAsk ? await sendCommands(context, idOf(user), [thenAsk(first)]) : sent;
    if (absence !== undefined) absent.add(user, absence);
    known += sent.known;
    leftOut += sent.refused;
    seen += 1 + others.length;
    if (seen - told >= commandsPerReport || (isSlow && [first, ...others].some(isSlow))) tell();
  };

  tell();
  await forEachInLanes(present(), {
    keyOf: userOf,
    togetherMax: () => Math.min(phase.togetherMax ?? Infinity, throttle.isThrottling() ? gentleTogetherMax : limits.commandsTogetherMax),
    inFlightMax,
    aheadMax,
    signal,
    work: (laneBatch) => inTurn(laneBatch, () => sendAll(laneBatch)),
  });
  tell();
  return { done: seen - leftOut, known };
}
