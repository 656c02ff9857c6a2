import { createClient } from 'graphql-ws';
import type { Client } from 'graphql-ws';
import type { ExecutionResult } from 'graphql';
import { WebSocket } from 'ws';
import type { Clock } from '../../platform/clock.ts';
import { homeSubscription } from './documents.ts';

/** After so much silence the client asks whether the server is there, and after so much more the connection counts as broken. */
const [silentMs, answerMs] = [5_000, 10_000];
/** Before a broken connection is opened again. */
const reconnectAfterMs = 200;

/** `graphql-ws` stops listening before it closes a socket. One that was not open yet then has an error to tell, which would end the process. */
class CuttableSocket extends WebSocket {
  constructor(url: string, protocols: string[]) {
    super(url, protocols, { handshakeTimeout: answerMs });
    this.on('error', () => undefined);
  }
}

interface Pushed {
  readonly homeTimeline: {
    readonly cursor: string;
    readonly node: { readonly id: string; readonly text: string; readonly createdAt: string; readonly author: { readonly handle: string } };
    readonly repostedBy: object | null;
  };
}

export interface HomeSubscription {
  /** The newest of one's own posts that came. */
  readonly lastOwnId: string | undefined;
  /** Breaks the connection without a word, as a train in a tunnel does. It is opened again and resumes. */
  cut(): void;
  /** Resolves when the connection is closed. */
  readonly over: Promise<void>;
}

/** Subscribes to the home timeline. After every broken connection it resumes after the last cursor that it has. */
export function subscribeToHome(options: {
  readonly url: string;
  readonly handle: string;
  readonly token: string;
  /** From which position on it should get everything. */
  readonly since: string | undefined;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  onPush(entry: Pushed['homeTimeline']): void;
  onBreak(code: string): void;
}): HomeSubscription {
  const { url, handle, token, since, clock, signal } = options;
  let cursor: string | undefined;
  let lastOwnId: string | undefined;
  let client: Client | undefined;
  let wasCut = false;

  function connect(): Promise<string> {
    return new Promise((resolve) => {
      let isOver = false;
      let isHeard = (): void => undefined;
      const opened = createClient({
        url: `${url.replace(/^http/, 'ws')}/graphql`,
        webSocketImpl: CuttableSocket,
        retryAttempts: 0,
        lazy: true,
        connectionParams: { authorization: `Bearer ${token}` },
        keepAlive: silentMs,
        on: {
          message: () => isHeard(),
          ping(isFromServer) {
            if (isFromServer) return;
            isHeard = clock.after(answerMs, () => {
              end('SILENT');
              opened.terminate();
            });
          },
        },
      });
      client = opened;
      const end = (code: string) => {
        isOver = true;
        signal.removeEventListener('abort', stop);
        isHeard();
        resolve(code);
      };
      const stop = () => {
        void Promise.resolve(opened.dispose()).catch(() => undefined);
        end('stopped');
      };
      signal.addEventListener('abort', stop, { once: true });
      opened.subscribe<Pushed>(
        { query: homeSubscription, variables: cursor === undefined ? { since } : { after: cursor } },
        {
          next({ data, errors }: ExecutionResult<Pushed>) {
            // What comes late comes again, when the client has resumed.
            if (isOver) return;
            if (!data) return end((errors?.[0]?.extensions?.['code'] as string | undefined) ?? 'no data');
            ({ cursor } = data.homeTimeline);
            const { node, repostedBy } = data.homeTimeline;
            if (node.author.handle === handle && repostedBy === null) lastOwnId = node.id;
            options.onPush(data.homeTimeline);
          },
          error: (cause) => end(codeOf(cause)),
          complete: () => end('completed'),
        },
      );
    });
  }

  async function keepConnected(): Promise<void> {
    while (!signal.aborted) {
      const code = await connect();
      if (signal.aborted) return;
      // One's own doing is no fault of the servers.
      if (!wasCut) options.onBreak(code);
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
    over: keepConnected(),
  };
}

/** Errors of an operation come as a list, those of a connection as the event of its end. */
function codeOf(cause: unknown): string {
  if (Array.isArray(cause)) return String((cause[0] as { extensions?: { code?: string } }).extensions?.code);
  const { code, error } = cause as { code?: number | string; error?: { code?: string } };
  return `socket ${error?.code ?? code ?? 'broken'}`;
}
