import { createClient, type Client } from 'graphql-ws';
import type { ExecutionResult } from 'graphql';
import { WebSocket } from 'ws';
import type { Clock } from '../../platform/clock.ts';
import { homeSubscription } from './documents.ts';

/**
 * The client sends a ping after `keepAliveMs` of silence, and treats the connection as broken if nothing arrives within
 * `responseTimeoutMs`.
 */
const [keepAliveMs, responseTimeoutMs] = [5_000, 10_000];
const reconnectAfterMs = 200;

/**
 * `graphql-ws` removes its listeners before it closes a socket. A socket that was still connecting then emits an error, which would crash
 * the process.
 */
class CuttableSocket extends WebSocket {
  constructor(url: string, protocols: string[]) {
    super(url, protocols, { handshakeTimeout: responseTimeoutMs });
    this.on('error', () => undefined);
  }
}

interface TimelineEvent {
  readonly homeTimeline: {
    readonly cursor: string;
    readonly node: { readonly id: string; readonly text: string; readonly createdAt: string; readonly author: { readonly handle: string } };
    readonly repostedBy: object | null;
  };
}

export interface HomeSubscription {
  /** The id of the subscriber's own most recently received post. */
  readonly lastOwnId: string | undefined;
  /** Drops the connection without a close handshake. The subscription then reconnects and resumes. */
  cut(): void;
  /** Resolves when the connection is closed. */
  readonly closed: Promise<void>;
}

/** Subscribes to the home timeline, and resumes from the last cursor after every disconnect. */
export function subscribeToHome(options: {
  readonly url: string;
  readonly handle: string;
  readonly token: string;
  /** The position from which to receive events. */
  readonly since: string | undefined;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  onEvent(entry: TimelineEvent['homeTimeline']): void;
  onDisconnect(code: string): void;
}): HomeSubscription {
  const { url, handle, token, since, clock, signal } = options;
  let cursor: string | undefined;
  let lastOwnId: string | undefined;
  let client: Client | undefined;
  let wasCut = false;

  function connect(): Promise<string> {
    return new Promise((resolve) => {
      let isEnded = false;
      let cancelTimeout = (): void => undefined;
      const opened = createClient({
        url: `${url.replace(/^http/, 'ws')}/graphql`,
        webSocketImpl: CuttableSocket,
        retryAttempts: 0,
        lazy: true,
        connectionParams: { authorization: `Bearer ${token}` },
        keepAlive: keepAliveMs,
        on: {
          message: () => cancelTimeout(),
          ping(isFromServer) {
            if (isFromServer) return;
            cancelTimeout = clock.after(responseTimeoutMs, () => {
              end('SILENT');
              opened.terminate();
            });
          },
        },
      });
      client = opened;
      const end = (code: string) => {
        isEnded = true;
        signal.removeEventListener('abort', stop);
        cancelTimeout();
        resolve(code);
      };
      const stop = () => {
        void Promise.resolve(opened.dispose()).catch(() => undefined);
        end('stopped');
      };
      signal.addEventListener('abort', stop, { once: true });
      opened.subscribe<TimelineEvent>(
        { query: homeSubscription, variables: cursor === undefined ? { since } : { after: cursor } },
        {
          next({ data, errors }: ExecutionResult<TimelineEvent>) {
            // Ignore late events, which are delivered again after resuming.
            if (isEnded) return;
            if (!data) return end((errors?.[0]?.extensions?.['code'] as string | undefined) ?? 'no data');
            ({ cursor } = data.homeTimeline);
            const { node, repostedBy } = data.homeTimeline;
            if (node.author.handle === handle && repostedBy === null) lastOwnId = node.id;
            options.onEvent(data.homeTimeline);
          },
          error: (cause) => end(errorCodeOf(cause)),
          complete: () => end('completed'),
        },
      );
    });
  }

  async function keepConnected(): Promise<void> {
    while (!signal.aborted) {
      const code = await connect();
      if (signal.aborted) return;
      // A deliberate disconnect is not a server error.
      if (!wasCut) options.onDisconnect(code);
      wasCut = false;
      await clock.sleep(reconnectAfterMs, signal);
    }
  }

  return {
    get lastOwnId() {
      return lastOwnId;
    },
    cut() {
      wasCut = true;
      client?.terminate();
    },
    closed: keepConnected(),
  };
}

/** Operation errors arrive as an array, and connection errors as a close or error event. */
function errorCodeOf(cause: unknown): string {
  if (Array.isArray(cause)) return String((cause[0] as { extensions?: { code?: string } }).extensions?.code);
  const { code, error } = cause as { code?: number | string; error?: { code?: string } };
  return `socket ${error?.code ?? code ?? 'broken'}`;
}
