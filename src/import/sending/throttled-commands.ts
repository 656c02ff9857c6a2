import type { CommandClient } from '../../actors/command-client.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Position } from '../../events/position.ts';
import type { Throttle } from '../../platform/throttle.ts';
import type { CaughtUp } from '../../projections/runner/caught-up.ts';
import { Semaphore } from '../../platform/semaphore.ts';

/** Users with commands in flight while throttled. Their actors may all run in one event loop turn. */
export const throttledUsersMax = 8;

/** The maximum read model lag, in commits. A user who reads their own write has to wait for this backlog. */
export const throttledLagMax = 48;

/** Smaller batches get a proportionally shorter pause, because they wait as long for the log but use less CPU. */
const commandsPerFullPause = 3;

/** Repeated commands return immediately. Without a minimum duration, their pauses would be too short to free the event loop. */
const sendMinMs = 4;

/** If the read model is unavailable or far behind, the import continues after this timeout. */
const readModelTimeoutMs = 2_000;

interface Ports {
  readonly commands: CommandClient;
  readonly readSide: { readonly caughtUp: Pick<CaughtUp, 'waitFor'> } | undefined;
  readonly throttle: Throttle;
  readonly clock: Clock;
}

/** The command client for imports. While the site is serving requests, it limits concurrency and waits for the read model to catch up. */
export function throttledCommands({ commands, readSide, throttle, clock }: Ports): CommandClient {
  const semaphore = new Semaphore(throttledUsersMax);
  const newest: Position[] = [];

  const sendThrottled: CommandClient['sendAll'] = async (user, requests) => {
    const startedAt = clock.monotonicMs();
    const replies = await commands.sendAll(user, requests);
    const tookMs = Math.max(sendMinMs, clock.monotonicMs() - startedAt);
    await clock.sleep(throttle.pauseMsAfter(tookMs) * Math.min(1, requests.length / commandsPerFullPause));
    for (const reply of replies) if (reply.outcome === 'accepted' && reply.position) newest.push(reply.position);
    const due = newest.splice(0, newest.length - throttledLagMax).at(-1);
    if (due) await readSide?.caughtUp.waitFor(['network'], due, readModelTimeoutMs);
    return replies;
  };

  return {
    ...commands,
    sendAll: (user, requests) =>
      throttle.isThrottling() ? semaphore.run(() => sendThrottled(user, requests)) : commands.sendAll(user, requests),
  };
}
