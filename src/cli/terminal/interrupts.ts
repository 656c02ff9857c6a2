import type { Clock } from '../../platform/clock.ts';
import type { Terminal } from './terminal.ts';

/** A signal within this time of the first is a duplicate: the terminal sends it to this process, and npm forwards it too. */
const secondSignalAfterMs = 1_000;

/** Handles Ctrl-C and similar signals. The first aborts `signal`, and a later one exits the process immediately. */
export interface Interrupts {
  readonly signal: AbortSignal;
  dispose(): void;
}

const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export function watchInterrupts(terminal: Terminal, clock: Clock): Interrupts {
  const controller = new AbortController();
  let first: number | undefined;
  const onSignal = (name: NodeJS.Signals): void => {
    if (first === undefined) {
      first = clock.monotonicMs();
      controller.abort(new Error(`stopped by ${name}`));
    } else if (clock.monotonicMs() - first >= secondSignalAfterMs) {
      terminal.notice('forced to stop');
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
