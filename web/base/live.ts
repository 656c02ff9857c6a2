import { computed, effect, signal, untracked } from '@preact/signals';
import type { ClientContext } from '../../client/src/context.ts';
import { StarlingError, hasCode } from '../../client/src/error.ts';
import { PositionTracker } from '../../client/src/position.ts';
import { createSharedSocket, type StartOperation } from '../../client/src/socket.ts';
import { runSubscription } from '../../client/src/subscribe.ts';
import { apiUrl } from './urls.ts';
import { ApiError, authHeaders, toApiError, clearRejectedToken, token } from './api.ts';
import { t } from './texts.ts';
import type { WithVariables, Operation } from './operation.ts';

// The client package reconnects and resumes. The site imports only those modules, to keep the first load small.

/** The value is `lost` while there are subscriptions but no connection. */
export const connection = signal<'live' | 'lost'>('live');

/** `variables` is called again when the subscription restarts, for example with a new session token. */
export type Subscription<T, Variables> = WithVariables<Variables, () => NoInfer<Variables>> & {
  readonly query: Operation<T, Variables>;
  readonly onNext: (data: T) => void;
  /** Called when events may have been missed. Subscriptions that begin by sending the current state do not need it. */
  readonly onReset?: (position: string | undefined) => void;
  /** Called when the server ends the subscription. */
  readonly onError?: ((error: ApiError) => void) | undefined;
};

const upgradeRetryMs = 5_000;

/** All subscriptions with the same session token share one WebSocket. */
const client = computed(() => {
  const sessionToken = token.value;
  const context: ClientContext = {
    url: apiUrl,
    credentials: { get: () => authHeaders(sessionToken), invalidate: () => clearRejectedToken(sessionToken) },
    position: new PositionTracker(),
    retries: Infinity,
    closed: [],
  };
  const socket = createSharedSocket(context, (url, protocol) => new WebSocket(url, protocol));
  const start: StartOperation = (operation) =>
    socket({
      ...operation,
      fail(error) {
        if (hasCode(error, 'NETWORK_ERROR')) connection.value = 'lost';
        operation.fail(error);
      },
    });
  return { context, start };
});

/** Subscribes until the function that it returns is called. */
export function subscribe<T, Variables extends object>({
  query,
  variables,
  onNext,
  onReset,
  onError,
}: Subscription<T, Variables>): () => void {
  return effect(() => {
    const { context, start } = client.value;
    const stopped = new AbortController();
    const run = (): void =>
      void runSubscription<T>(
        context,
        start,
        { query, variables: variables?.() },
        {
          signal: stopped.signal,
          onNext: (data) => void onNext(data),
          onReset: () => onReset?.(context.position.current),
          onConnectionChange: (isConnected) => void (isConnected && (connection.value = 'live')),
        },
      ).catch((cause: unknown) => {
        if (!(cause instanceof StarlingError)) throw cause;
        const { code, errors } = cause;
        const error =
          code === 'UNAUTHENTICATED' && errors[0]?.extensions?.['messageId'] !== 'error.membersOnly'
            ? new ApiError(t('sessions.endedError'), code)
            : toApiError(errors[0]);
        // While a cluster is upgraded, a gateway may be older than this page.
        if (error.isTransient || code === 'UNEXPECTED_RESPONSE') setTimeout(run, upgradeRetryMs);
        else onError?.(error);
      });
    untracked(run);
    return () => stopped.abort();
  });
}
