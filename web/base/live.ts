import { signal } from '@preact/signals';
import { createClient } from 'graphql-ws';
import type { Client } from 'graphql-ws';
import { liveUrl } from './urls.ts';
import { ApiError, toApiError, clearRejectedToken, token } from './api.ts';
import type { GraphqlError } from './api.ts';
import { t } from './texts.ts';
import type { WithVariables, Operation } from './operation.ts';

// All subscriptions share one WebSocket. After a reconnection, `variables` is called again for the cursor or position to resume from.

/** The value is `lost` while there are subscriptions but no connection. */
export const connection = signal<'live' | 'lost'>('live');

export type Subscription<T, Variables> = WithVariables<Variables, () => NoInfer<Variables>> & {
  readonly query: Operation<T, Variables>;
  readonly onNext: (data: T) => void;
  /** Called when the server ends the subscription, for example because too many events were missed. */
  readonly onError?: (error: ApiError) => void;
};

const backoffMsMin = 500;
const backoffMsMax = 10_000;
const pongTimeoutMs = 5_000;
const sessionEndedCode = 4403;

const sleepers = new Set<() => void>();
addEventListener('online', () => sleepers.forEach((wake) => wake()));

/** Subscribes until the function that it returns is called. */
export function subscribe<T, Variables extends object>(subscription: Subscription<T, Variables>): () => void {
  let stopped = false;
  let backoffMs = backoffMsMin;
  let wake = () => {};
  let unsubscribe = () => {};

  const run = async () => {
    while (!stopped) {
      const outcome = await new Promise<unknown>((resolve) => {
        unsubscribe = socket().subscribe<T>(
          { query: subscription.query, variables: { ...subscription.variables?.() } },
          {
            next: ({ data, errors }) => {
              backoffMs = backoffMsMin;
              if (data) subscription.onNext(data);
              else resolve(errors);
            },
            error: resolve,
            complete: () => resolve(undefined),
          },
        );
      });
      unsubscribe();
      if (stopped) return;
      const error = findPermanentError(outcome);
      if (error) {
        subscription.onError?.(error);
        return;
      }
      await new Promise<void>((resolve) => {
        wake = resolve;
        sleepers.add(resolve);
        setTimeout(resolve, backoffMs * (0.5 + Math.random()));
      });
      sleepers.delete(wake);
      backoffMs = Math.min(backoffMs * 2, backoffMsMax);
    }
  };
  void run();
  return () => {
    stopped = true;
    unsubscribe();
    wake();
  };
}

/** Returns the server's error, unless subscribing again may succeed. */
function findPermanentError(outcome: unknown): ApiError | undefined {
  if (Array.isArray(outcome)) {
    const error = toApiError((outcome as GraphqlError[])[0]);
    return error.isTransient || error.code === 'CONSUMER_TOO_SLOW' ? undefined : error;
  }
  const isEnded = outcome instanceof CloseEvent && outcome.code === sessionEndedCode;
  return isEnded ? new ApiError(t('sessions.endedError'), 'UNAUTHENTICATED') : undefined;
}

let client: { readonly token: string | null; readonly socket: Client } | undefined;

/** Returns the shared connection, and replaces it if the session token has changed. */
function socket(): Client {
  const sessionToken = token.peek();
  if (client?.token === sessionToken) return client.socket;
  void client?.socket.dispose();
  let pongTimer: ReturnType<typeof setTimeout> | undefined;
  const opened = createClient({
    url: liveUrl,
    connectionParams: sessionToken === null ? {} : { authorization: `Bearer ${sessionToken}` },
    retryAttempts: 0,
    lazyCloseTimeout: 2_000,
    // A connection can die silently, for example when a laptop sleeps.
    keepAlive: 15_000,
    on: {
      ping: (received) => {
        if (!received) pongTimer = setTimeout(() => opened.terminate(), pongTimeoutMs);
      },
      pong: (received) => {
        if (received) clearTimeout(pongTimer);
      },
      connected: () => void (connection.value = 'live'),
      closed: (event) => {
        const code = event instanceof CloseEvent ? event.code : undefined;
        if (code === sessionEndedCode) clearRejectedToken(sessionToken);
        else if (client?.socket === opened && code !== 1000) connection.value = 'lost';
      },
    },
  });
  client = { token: sessionToken, socket: opened };
  return opened;
}
