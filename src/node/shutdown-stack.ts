import type { Logger } from '../platform/logger.ts';

/** The parts that were started, to stop them in reverse order. */
export interface ShutdownStack {
  push(name: string, stop: () => Promise<unknown> | void): void;
  /** Stops all parts, the last one first. A failure is logged, and the others still stop. Calling it again returns the same promise. */
  stop(): Promise<void>;
}

export function createShutdownStack(logger: Logger): ShutdownStack {
  const parts: { readonly name: string; readonly stop: () => Promise<unknown> | void }[] = [];
  const stopAll = async (): Promise<void> => {
    for (let part = parts.pop(); part !== undefined; part = parts.pop()) {
      try {
        await part.stop();
        logger.debug({ part: part.name }, 'stopped');
      } catch (error) {
        logger.error({ part: part.name, error: String(error) }, 'did not stop cleanly');
      }
    }
  };
  let stopping: Promise<void> | undefined;
  return {
    push: (name, stop) => void parts.push({ name, stop }),
    stop: () => (stopping ??= stopAll()),
  };
}
