import type { Logger } from '../platform/logger.ts';

/** Records components as they start, so that they can be stopped in reverse order. */
export interface ShutdownStack {
  /** `name` is logged as `part`, which log queries may depend on. */
  push(name: string, stop: () => Promise<unknown> | void): void;
  /** Stops all components, newest first. A failure is logged and does not affect the others. Repeated calls return the same promise. */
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
