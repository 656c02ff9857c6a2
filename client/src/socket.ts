import type { ClientContext } from './context.ts';
import type { AuthHeaders } from './credentials.ts';
import { StarlingError, fromGraphqlErrors, type GraphqlError } from './error.ts';
import { networkError } from './http.ts';
import { pingIntervalMs } from './limits.ts';

// The graphql-transport-ws protocol. A socket opens with its first operation and closes after its last. It never reconnects: when it fails,
// all its operations fail, and each subscription decides how to continue.

/** The part of the WebSocket interface that browsers and the `ws` package share. */
interface WebSocketLike {
  readonly OPEN: number;
  readonly readyState: number;
  addEventListener(type: 'open' | 'error', listener: () => void): void;
  addEventListener(type: 'message', listener: (event: { data: unknown }) => void): void;
  addEventListener(type: 'close', listener: (event: { code: number; reason: string }) => void): void;
  send(data: string): void;
  close(): void;
  terminate?(): void;
}

export type OpenWebSocket = (url: string, protocol: string) => WebSocketLike;

/** The payload of a `next` message. The first one has no data, and confirms that the subscription has started. */
export interface Result {
  readonly data?: unknown;
  readonly errors?: readonly GraphqlError[];
  readonly extensions?: { readonly resumeToken?: string | null };
}

interface Operation {
  readonly payload: object;
  next(result: Result): void;
  fail(error: unknown): void;
}

/** Starts an operation, and returns a function that stops it. */
export type StartOperation = (operation: Operation) => () => void;

const codesByCloseCode: Readonly<Record<number, string>> = { 1009: 'QUERY_TOO_COMPLEX', 4400: 'BAD_USER_INPUT', 4403: 'UNAUTHENTICATED' };

/** All of a client's subscriptions share one socket. */
export function createSharedSocket(context: ClientContext, openWebSocket: OpenWebSocket): StartOperation {
  let start: StartOperation | undefined;
  return (operation) => (start ??= connect(context, openWebSocket, () => (start = undefined)))(operation);
}

function connect({ url, credentials }: ClientContext, openWebSocket: OpenWebSocket, onClosed: () => void): StartOperation {
  const operations = new Map<string, Operation>();
  let state: 'connecting' | 'open' | 'closed' = 'connecting';
  let socket: WebSocketLike | undefined;
  let lastId = 0;
  let isAlive = true;

  // A socket starts closing before its `close` event, and browsers log an error for every message that is sent in between.
  const send = (message: object) => state === 'open' && socket!.readyState === socket!.OPEN && socket!.send(JSON.stringify(message));
  const subscribe = ({ payload }: Operation, id: string) => send({ type: 'subscribe', id, payload });

  // This also limits the time that connecting may take.
  const pings = setInterval(() => {
    if (!isAlive) return close(networkError(url, 'timeout'));
    isAlive = false;
    send({ type: 'ping' });
  }, pingIntervalMs);

  function close(error?: unknown): void {
    if (state === 'closed') return;
    state = 'closed';
    clearInterval(pings);
    onClosed();
    socket?.close();
    // Waiting for a dead peer to confirm would keep a Node.js process alive.
    socket?.terminate?.();
    operations.forEach((operation) => operation.fail(error));
  }

  function receive(text: string): void {
    const { type, id, payload } = JSON.parse(text) as { type: string; id: string; payload: never };
    const operation = operations.get(id);
    isAlive = true;
    if (type === 'connection_ack') {
      state = 'open';
      operations.forEach(subscribe);
    } else if (type === 'ping') send({ type: 'pong' });
    else if (type === 'next') operation?.next(payload);
    else if (type === 'error') operation?.fail(fromGraphqlErrors(payload));
    // Subscriptions are endless, so the server completes one only when it shuts down.
    else if (type === 'complete') operation?.fail(networkError(url, type));
  }

  function open(headers: AuthHeaders): void {
    if (state === 'closed') return;
    socket = openWebSocket(url.replace('http', 'ws'), 'graphql-transport-ws');
    socket.addEventListener('open', () => socket!.send(JSON.stringify({ type: 'connection_init', payload: headers })));
    socket.addEventListener('error', (event?: { error?: unknown }) => close(networkError(url, event?.error)));
    socket.addEventListener('message', ({ data }) => {
      try {
        if (state !== 'closed') receive(data as string);
      } catch (error) {
        close(error);
      }
    });
    socket.addEventListener('close', ({ code: closeCode, reason }) => {
      const code = reason === 'RATE_LIMITED' ? reason : codesByCloseCode[closeCode];
      if (code === 'UNAUTHENTICATED') credentials.invalidate?.(headers);
      const why = reason === 'Forbidden' ? 'the credentials are invalid or have expired.' : reason || code;
      close(code ? new StarlingError(code, `Starling closed the connection: ${why}`) : networkError(url, closeCode));
    });
  }

  Promise.resolve(credentials.get()).then(open).catch(close);

  return (operation) => {
    const id = String(++lastId);
    operations.set(id, operation);
    subscribe(operation, id);
    return () => {
      if (operations.delete(id)) send({ type: 'complete', id });
      if (operations.size === 0) close();
    };
  };
}
