import { WebSocket } from 'ws';
import type { Clock } from '../../../../platform/clock.ts';
import { StreamRefused } from '../message.ts';

/** The socket is paused when this many frames are queued. The server then has to buffer or drop further ones. */
const waitingMax = 5_000;
/** The time and size limits of a batch. */
const batchMs = 200;
const batchSizeMax = 2_000;
const frameBytesMax = 4 * 2 ** 20;
/** Servers may redirect to a separate streaming host. More redirects than this indicate a loop. */
const redirectsMax = 5;

/**
 * Yields a WebSocket's text frames in batches until the signal aborts. Follows redirects.
 * @throws if the connection fails or is idle for `idleTimeoutMs`.
 * @throws {StreamRefused} with the server's error message.
 */
export async function* readFrames(
  url: string,
  {
    clock,
    signal,
    idleTimeoutMs,
    headers = {},
  }: { clock: Clock; signal: AbortSignal; idleTimeoutMs: number; headers?: Readonly<Record<string, string>> },
): AsyncGenerator<readonly string[]> {
  const socket = new WebSocket(url, {
    headers,
    perMessageDeflate: false,
    maxPayload: frameBytesMax,
    handshakeTimeout: 10_000,
    followRedirects: true,
    maxRedirects: redirectsMax,
  });
  let waiting: string[] = [];
  let failure: Error | undefined;
  let wake: (() => void) | undefined;
  let lastActivityAt = clock.monotonicMs();
  const closed = new AbortController();
  const notify = () => wake?.();
  const fail = (error: Error) => {
    failure ??= error;
    notify();
  };
  socket.on('message', (data: Buffer, isBinary) => {
    lastActivityAt = clock.monotonicMs();
    if (!isBinary) waiting.push(data.toString());
    if (waiting.length >= waitingMax) socket.pause();
    notify();
  });
  socket.on('ping', () => (lastActivityAt = clock.monotonicMs()));
  let advice = '';
  socket.on('redirect', (to, request) => {
    if (!request.hasHeader('authorization') || canForwardToken(new URL(url), new URL(to))) return;
    request.removeHeader('authorization');
    advice = ` (the token for ${hostOf(url)} was not forwarded; if you trust ${hostOf(to)}, use it directly in STARLING_SOURCES)`;
  });
  socket.on('unexpected-response', (request, { statusCode = 0, statusMessage, headers: { 'x-error-message': serverError } }) => {
    const message = `${hostOf(socket.url)} responded with ${statusCode}: ${String(serverError ?? statusMessage)}${advice}`;
    fail(isPermanentFailure(statusCode) ? new StreamRefused(message) : new Error(message));
    request.destroy();
  });
  socket.on('error', (cause) => fail(new Error(`${hostOf(socket.url)}: ${cause.message}`)));
  socket.once('close', (code) => fail(new Error(`${hostOf(url)} closed the connection (${code})`)));
  const watchSilence = async () => {
    while (!closed.signal.aborted) {
      await clock.sleep(idleTimeoutMs / 3, closed.signal);
      if (clock.monotonicMs() - lastActivityAt > idleTimeoutMs)
        fail(new Error(`${hostOf(url)} sent no data for ${idleTimeoutMs / 1_000} s`));
    }
  };
  void watchSilence();
  const stop = () => fail(new Error('stopped'));
  signal.addEventListener('abort', stop, { once: true });
  try {
    while (!signal.aborted) {
      if (waiting.length === 0) {
        if (failure !== undefined) throw failure;
        await new Promise<void>((resolve) => (wake = resolve));
        // Wait for more frames, because each batch costs a transaction.
        if (failure === undefined && waiting.length < batchSizeMax) await clock.sleep(batchMs, closed.signal);
        continue;
      }
      const frames = waiting.slice(0, batchSizeMax);
      waiting = waiting.slice(batchSizeMax);
      if (socket.isPaused && waiting.length < waitingMax / 2) socket.resume();
      yield frames;
    }
  } finally {
    closed.abort();
    signal.removeEventListener('abort', stop);
    socket.terminate();
  }
}

/**
 * A redirect may receive the token only if it goes to the same host or a subdomain, such as `streaming.`, and does not downgrade to plain
 * text.
 */
export function canForwardToken(from: URL, to: URL): boolean {
  return (to.host === from.host || to.host.endsWith(`.${from.host}`)) && (to.protocol === from.protocol || to.protocol === 'wss:');
}

/** Whether the error will persist until the URL or the token is changed. */
export function isPermanentFailure(status: unknown): boolean {
  return typeof status === 'number' && status >= 400 && status < 500 && status !== 408 && status !== 429;
}

/** Use this in messages, because the full URL may contain a token. */
export function hostOf(url: string): string {
  return new URL(url).host;
}
