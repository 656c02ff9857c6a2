import { limits } from '../../../config/limits.ts';

/** The extension used the API incorrectly. The message contains no data, so clients can see it. */
export class WrongUsage extends Error {
  override readonly name = 'WrongUsage';
}

export class CallTimedOut extends Error {
  override readonly name = 'CallTimedOut';

  constructor(message = `it did not finish within ${limits.extensionCallTimeoutMs / 1_000} seconds`) {
    super(message);
  }
}

/** Names the type of a value. The value itself may be personal data. */
export function describeValue(value: unknown): string {
  if (value === null || value === undefined) return String(value);
  if (Array.isArray(value)) return 'an array';
  if (value === '') return 'an empty string';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === 'function';
}
