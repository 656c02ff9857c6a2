import type { CommandRequest } from '../../actors/command-attempt.ts';
import type { NonEmpty } from '../../events/event-log.ts';
import type { UserId } from '../../events/ids.ts';
import { limits } from '../../config/limits.ts';
import { fullSpeed, type Throttle } from '../../platform/throttle.ts';
import type { Progress } from '../progress.ts';
import type { FileUser } from '../users.ts';
import type { InactiveUsers } from './inactive-users.ts';
import { forEachInLanes } from './lanes.ts';
import { type Sender, type SendResult, sendCommands } from './send-commands.ts';

/** Rows to read ahead to find idle users. For posts, this is typically a few megabytes and at most 128 MB. */
const importAheadMax = 16_384;
const commandsPerReport = 256;
/** The batch size while throttled. Pauses would not help other requests if hundreds of commands ran in one event loop turn. */
const throttledBatchSizeMax = 4;

/** A phase of an import, which sends one command for each item. */
export interface Phase<T> {
  readonly name: string;
  readonly total: number;
  readonly items: AsyncIterable<readonly T[]>;
  readonly userOf: (item: T) => FileUser;
  /** The other user involved, if any. */
  readonly otherUserOf?: (item: T) => FileUser | undefined;
  readonly toCommand: (item: T) => CommandRequest;
  /** True for an item that is known to be imported already. It is counted but not sent. */
  readonly isDone?: (item: T) => boolean;
  /** True for an item that is slow enough to get its own progress update. */
  readonly isSlow?: (item: T) => boolean;
  readonly aheadMax?: number;
  /** A lower batch size for large commands. */
  readonly batchSizeMax?: number;
  /** Delays `send` until the commands that these items depend on are in the log. */
  readonly afterDependencies?: (items: NonEmpty<T>, send: () => Promise<void>) => Promise<void>;
  /** A no-op command that checks the account status of a user whose command turned out to be a repeat. */
  readonly statusProbe?: (item: T) => CommandRequest;
}

export interface PhaseContext extends Sender {
  readonly idOf: (user: FileUser) => UserId;
  readonly inactiveUsers: InactiveUsers;
  readonly inFlightMax: number;
  readonly throttle?: Throttle;
  report(progress: Progress): void;
}

export interface PhaseResult {
  /** Excludes items that involve an inactive user. */
  readonly done: number;
  /** How many of these were already imported. */
  readonly repeated: number;
}

export async function runPhase<T>(phase: Phase<T>, context: PhaseContext): Promise<PhaseResult> {
  const { name, total, userOf, otherUserOf = () => undefined, toCommand, aheadMax = importAheadMax, statusProbe } = phase;
  const { afterDependencies = (_, work) => work(), isDone, isSlow } = phase;
  const { idOf, inactiveUsers, inFlightMax, throttle = fullSpeed, signal } = context;
  let seen = 0;
  let reported = 0;
  let skipped = 0;
  let repeated = 0;
  const reportProgress = (): void => context.report({ phase: name, done: (reported = seen), total, unit: 'commands' });

  async function* pendingItems(): AsyncGenerator<readonly T[]> {
    for await (const batch of phase.items) {
      const active = batch.filter((item) => !inactiveUsers.has(userOf(item)) && !inactiveUsers.has(otherUserOf(item)));
      skipped += batch.length - active.length;
      const pending = isDone ? active.filter((item) => !isDone(item)) : active;
      repeated += active.length - pending.length;
      seen += batch.length - pending.length;
      yield pending;
    }
  }

  const sendAll = async ([first, ...others]: NonEmpty<T>): Promise<void> => {
    const user = userOf(first);
    const sent = await sendCommands(context, idOf(user), [toCommand(first), ...others.map(toCommand)]);
    const { absence }: SendResult = sent.repeated > 0 && statusProbe ? await sendCommands(context, idOf(user), [statusProbe(first)]) : sent;
    if (absence !== undefined) inactiveUsers.add(user, absence);
    repeated += sent.repeated;
    skipped += sent.rejected;
    seen += 1 + others.length;
    if (seen - reported >= commandsPerReport || (isSlow && [first, ...others].some(isSlow))) reportProgress();
  };

  reportProgress();
  await forEachInLanes(pendingItems(), {
    keyOf: userOf,
    batchSizeMax: () =>
      Math.min(phase.batchSizeMax ?? Infinity, throttle.isThrottling() ? throttledBatchSizeMax : limits.commandsTogetherMax),
    inFlightMax,
    aheadMax,
    signal,
    work: (laneBatch) => afterDependencies(laneBatch, () => sendAll(laneBatch)),
  });
  reportProgress();
  return { done: seen - skipped, repeated };
}
