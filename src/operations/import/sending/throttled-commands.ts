import type { CommandClient } from '../../../actors/command-client.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Position } from '../../../events/position.ts';
import type { Throttle } from '../../../platform/throttle.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import { Semaphore } from '../../../platform/semaphore.ts';

/** Users whose commands are on their way at once: their actors decide in one turn of the event loop. */
export const gentleUsersMax = 8;

/** Commits that the read model may lack: whoever wants to read what she has just written waits for them. */
export const gentleAheadMax = 48;

/** A send of fewer commands earns a shorter rest: it waits as long for the log, but is less work. */
const commandsOfFullRest = 3;

/** What was carried out before is answered at once. With rests that are as short, the users together would fill the thread. */
const sendMinMs = 4;

/** While the read model is away or far behind, an import takes a step after this time. */
const readModelMs = 2_000;

interface Ports {
  readonly commands: CommandClient;
  readonly readSide: { readonly caughtUp: Pick<CaughtUp, 'waitFor'> } | undefined;
  readonly throttle: Throttle;
  readonly clock: Clock;
}

/** A client for imports. While people are served it sends few commands at once, and keeps in step with the read model. */
export function throttledCommands({ commands, readSide, throttle, clock }: Ports): CommandClient {
  const places = new Semaphore(gentleUsersMax);
  const newest: Position[] = [];

  const sendGently: CommandClient['sendAll'] = async (user, wanted) => {
    const begun = clock.monotonicMs();
    const answers = await commands.sendAll(user, wanted);
    const tookMs = Math.max(sendMinMs, clock.monotonicMs() - begun);
    await clock.sleep(throttle.pauseMsAfter(tookMs) * Math.min(1, wanted.length / commandsOfFullRest));
    for (const answer of answers) if (answer.outcome === 'accepted' && answer.position) newest.push(answer.position);
    const due = newest.splice(0, newest.length - gentleAheadMax).at(-1);
    if (due) await readSide?.caughtUp.waitFor(['network'], due, readModelMs);
    return answers;
  };

  return {
    ...commands,
    sendAll: (user, wanted) => (throttle.isThrottling() ? places.run(() => sendGently(user, wanted)) : commands.sendAll(user, wanted)),
  };
}
