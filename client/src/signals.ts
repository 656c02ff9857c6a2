import { StarlingError } from './error.ts';
import { timerMsMax } from './limits.ts';

export type Signals = readonly (AbortSignal | undefined)[];

/** Each signal gets a single listener, because Node.js warns about more than ten, and all requests share their client's signal. */
const callbacksBySignal = new WeakMap<AbortSignal, Set<(reason: unknown) => void>>();

/** Calls back when any of the signals is aborted, until the returned function is called. */
export function onAbort(signals: Signals, callback: (reason: unknown) => void): () => void {
  for (const signal of signals) {
    if (signal?.aborted) callback(signal.reason);
    else if (signal) {
      if (!callbacksBySignal.has(signal)) listenTo(signal);
      callbacksBySignal.get(signal)!.add(callback);
    }
  }
  return () => signals.forEach((signal) => signal && callbacksBySignal.get(signal)?.delete(callback));
}

function listenTo(signal: AbortSignal): void {
  callbacksBySignal.set(signal, new Set());
  signal.addEventListener('abort', () => callbacksBySignal.get(signal)!.forEach((callback) => callback(signal.reason)));
}

/** Rejects after the timeout or when one of the signals is aborted, even if `run` ignores the signal that it is given. */
export async function withTimeout<T>(timeoutMs: number, signals: Signals, run: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  const { signal } = controller;
  const timer = setTimeout(() => controller.abort(new StarlingError('TIMEOUT', 'The request timed out.')), Math.min(timeoutMs, timerMsMax));
  const stopListening = onAbort(signals, (reason) => controller.abort(reason));
  try {
    return await new Promise<T>((resolve, reject) => {
      onAbort([signal], reject);
      if (!signal.aborted) run(signal).then(resolve, reject);
    });
  } finally {
    clearTimeout(timer);
    stopListening();
  }
}

/** Resolves early when a signal is aborted, or when a browser comes back online. */
export async function sleep(delayMs: number, signals: Signals): Promise<void> {
  const events = globalThis as Partial<EventTarget>;
  await withTimeout(
    delayMs,
    signals,
    (signal) => new Promise((resolve) => events.addEventListener?.('online', resolve, { signal, once: true })),
  ).catch(() => undefined);
}
