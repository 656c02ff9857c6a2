import { limits } from '../../../config/limits.ts';
import { apiError, isApiError } from '../../../gateway/errors.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import { LogUnavailable } from '../../../events/event-log.ts';
import { DatabaseUnavailable } from '../../../projections/postgres/database.ts';
import { CallTimedOut, WrongUsage } from './failures.ts';
import { GuardedPromise } from './guarded-promise.ts';
import type { ExtensionRequest } from './request.ts';

/** Wraps every promise that the extension receives. */
export type Guard = <Value>(promise: Promise<Value>) => Promise<Value>;

/**
 * Runs an extension's code with a timeout, and logs its failures. `source` names a field or a hook. Synchronous work stays synchronous.
 * @throws INTERNAL, TIMEOUT, and the errors of the extension's context.
 */
export function callExtension<Value>(
  request: ExtensionRequest,
  source: string,
  work: (guard: Guard) => MaybePromise<Value>,
): MaybePromise<Value> {
  let running: Promise<Value> | undefined;
  const logUnlessHandled = (error: unknown, isHandled: () => boolean): void => {
    const check = () => isHandled() || request.logFailure(source, error, 'the extension did not await a promise that was rejected');
    // The promise may be a property of the result, which is awaited only after the call has ended.
    void Promise.allSettled([running]).then(() => setImmediate(check));
  };
  const fail = (error: unknown): never => {
    throw toClientError(request, source, error);
  };
  try {
    const result = work((promise) => new GuardedPromise(promise, logUnlessHandled));
    if (!(result instanceof Promise)) return result;
    running = withTimeout(result, request.context.services.clock);
    return running.catch(fail);
  } catch (error) {
    return fail(error);
  }
}

function withTimeout<Value>(pending: Promise<Value>, clock: Clock): Promise<Value> {
  return new Promise((resolve, reject) => {
    const cancel = clock.after(limits.extensionCallTimeoutMs, () => reject(new CallTimedOut()));
    void pending.then(resolve, reject).then(cancel);
  });
}

function toClientError(request: ExtensionRequest, source: string, error: unknown): unknown {
  // These are not the extension's fault, and the gateway reports them as it does for core fields.
  if (isApiError(error) || error instanceof DatabaseUnavailable || error instanceof LogUnavailable) return error;
  const errorId = request.logFailure(source, error, 'the extension failed');
  const reason = error instanceof WrongUsage || error instanceof CallTimedOut ? error.message : 'the server log has the details';
  return apiError(error instanceof CallTimedOut ? 'TIMEOUT' : 'INTERNAL', `The extension failed in ${source}: ${reason}`, { errorId });
}
