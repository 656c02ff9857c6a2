import { setImmediate } from 'node:timers/promises';

/** Returns the unhandled rejections that occur during `act`. Any of them would crash a node. */
export async function unhandledRejections(act: () => Promise<unknown>): Promise<unknown[]> {
  const rejections: unknown[] = [];
  const record = (error: unknown) => void rejections.push(error);
  process.on('unhandledRejection', record);
  try {
    await act();
    // Node reports unhandled rejections only after the current event loop iteration.
    await setImmediate();
  } finally {
    process.off('unhandledRejection', record);
  }
  return rejections;
}
