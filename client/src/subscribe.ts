import type { ClientContext } from './context.ts';
import { StarlingError, fromGraphqlErrors, hasCode, isPartial, isTemporary, unsupportedServer } from './error.ts';
import { defaultRetries, retryDelayMsMax } from './limits.ts';
import { isPosition } from './position.ts';
import { retryDelayMs } from './retry.ts';
import { onAbort, sleep } from './signals.ts';
import type { Result, StartOperation } from './socket.ts';
import type { SubscribeOptions } from './types.ts';

// The server sends a resume token when a subscription starts, and with every event. After an interruption, the client subscribes again with
// the last token. If there is none, or the server rejects it, the client starts afresh and reports a reset. It does so only once the new
// subscription has started, so that nothing is lost between the application's query and the next event.

export interface Subscriber<Data> extends SubscribeOptions {
  /** Returning a promise unsubscribes until it resolves. A browser has no other way to apply backpressure to a WebSocket. */
  readonly onNext: (data: Data) => Promise<void> | void;
}

/** Runs a subscription until it is aborted. Rejects if it fails permanently. */
export async function runSubscription<Data>(
  context: ClientContext,
  start: StartOperation,
  operation: { readonly query: string; readonly variables: unknown },
  { signal, operationName, onNext, onReset, onConnectionChange, onPartialData = context.onPartialData }: Subscriber<Data>,
): Promise<void> {
  const signals = [signal, ...context.closed];
  const payload = JSON.parse(JSON.stringify({ ...operation, operationName })) as object;
  /** Undefined at first, when the operation's own arguments apply. Null means starting afresh. */
  let resumeToken: string | null | undefined;
  let isConnected: boolean | undefined;
  let startedAt = Infinity;
  let failures = 0;
  let hasRefreshed = false;

  function setConnected(value: boolean): void {
    if (isConnected !== value) onConnectionChange?.((isConnected = value));
  }

  /** @throws the error unless the event should be delivered as it is. */
  function acceptPartial(error: StarlingError): void {
    // Resuming delivers the event again. A field that has timed out would only take as long again.
    const shouldResume = !onPartialData && isTemporary(error) && !hasCode(error, 'TIMEOUT');
    if (!isPartial(error) || shouldResume) throw error;
    onPartialData?.(error);
  }

  function receive({ data, errors, extensions }: Result): Promise<void> | void {
    if (errors) acceptPartial(fromGraphqlErrors(errors, { data }));
    const wasReset = resumeToken === null;
    resumeToken = extensions?.resumeToken;
    if (resumeToken === undefined) throw unsupportedServer();
    if (data) {
      failures = 0;
      return onNext(data as Data);
    }
    hasRefreshed = false;
    startedAt = performance.now();
    setConnected(true);
    if (!wasReset) return;
    if (!onReset) throw new StarlingError('CANNOT_RESUME', 'The subscription may have missed events. Pass "onReset" to handle this.');
    if (resumeToken && isPosition(resumeToken)) context.position.advanceTo(resumeToken);
    onReset();
  }

  /** Resolves when the subscription is aborted, or can continue after a pause. */
  function subscribeOnce(): Promise<void> {
    let stop: () => void;
    let stopListening: () => void;
    return new Promise<void>((resolve, reject) => {
      // The operation must stop synchronously, because the socket may deliver its next message before a promise settles.
      const fail = (error: unknown) => {
        stop();
        reject(error);
      };
      const next = (result: Result) => {
        try {
          if (receive(result)?.then(resolve)) stop();
        } catch (error) {
          fail(error);
        }
      };
      stop = start({ payload: { ...payload, extensions: { resumable: true, resumeToken } }, next, fail });
      stopListening = onAbort(signals, () => resolve(stop()));
    }).finally(() => stopListening());
  }

  /** Resolves when the next attempt should start. */
  async function recover(error: unknown): Promise<void> {
    if (hasCode(error, 'CURSOR_TOO_OLD', 'CURSOR_INVALID') && onReset && resumeToken !== null) resumeToken = null;
    // A token that expires while it is in use does not count as a failed attempt.
    else if (hasCode(error, 'UNAUTHENTICATED') && context.credentials.invalidate && !hasRefreshed) hasRefreshed = !isConnected;
    // A subscription that has never started gives up, because its URL may be wrong.
    else if (!isTemporary(error) || (resumeToken === undefined && failures >= (context.retries ?? defaultRetries))) throw error;
    if (isConnected && performance.now() - startedAt > retryDelayMsMax) failures = 0;
    setConnected(false);
    await sleep(retryDelayMs(error, failures++), signals);
  }

  while (!signals.some((each) => each?.aborted)) await subscribeOnce().catch(recover);
}
