import { setMaxListeners } from 'node:events';
import type { Clock } from '../../platform/clock.ts';
import type { Terminal } from './terminal.ts';

/** A signal that comes this soon after the first is the same one: the terminal sends it to us, and npm passes it on again. */
const secondSignalAfterMs = 1_000;

/** Ctrl-C and similar signals. The first aborts `signal`. A second one, a little later, ends the process at once. */
export interface Interrupts {
  readonly signal: AbortSignal;
  dispose(): void;
}

const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export function watchInterrupts(terminal: Terminal, clock: Clock): Interrupts {
  const controller = new AbortController();
  // An import listens to it once for each command in flight.
  setMaxListeners(0, controller.signal);
  let first: number | undefined;
  const onSignal = (name: NodeJS.Signals): void => {
    if (first === undefined) {
      first = clock.monotonicMs();
      controller.abort(new Error(`stopped by ${name}`));
    } else if (clock.monotonicMs() - first >= secondSignalAfterMs) {
      terminal.say('stopped by force');
      process.exit(130);
    }
  };
  for (const name of stopSignals) process.on(name, onSignal);
  return {
    signal: controller.signal,
    dispose: () => {
      for (const name of stopSignals) process.off(name, onSignal);
    },
  };
}

/** Resolves when the signal aborts. */
export async function aborted(signal: AbortSignal): Promise<void> {
  if (signal.aborted) return;
  await new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
}
