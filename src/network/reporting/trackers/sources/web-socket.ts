import { WebSocket } from 'ws';
import type { Clock } from '../../../../platform/clock.ts';
import { StreamRefused } from '../message.ts';

/** Frames that wait to be read. Beyond it the socket is paused: then the server keeps what comes, or drops it. */
const waitingMax = 5_000;
/** How long frames are gathered into one batch, and how many at the most. */
const gatherMs = 200;
const gatheredMax = 2_000;
const frameBytesMax = 4 * 2 ** 20;
/** A server may name another host for its stream. More than a few such answers are a circle. */
const redirectsMax = 5;

/**
 * The text frames of a server, in batches, until the signal aborts. Where the server names another host for its stream, that one is asked.
 * @throws when the connection breaks, or nothing came for `silentMs`.
 * @throws {StreamRefused} with the server's sentence.
 */
export async function* readFrames(
  url: string,
  {
    clock,
    signal,
    silentMs,
    headers = {},
  }: { clock: Clock; signal: AbortSignal; silentMs: number; headers?: Readonly<Record<string, string>> },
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
  let heardAt = clock.monotonicMs();
  const over = new AbortController();
  const notify = () => wake?.();
  const fail = (error: Error) => {
    failure ??= error;
    notify();
  };
  socket.on('message', (data: Buffer, isBinary) => {
    heardAt = clock.monotonicMs();
    if (!isBinary) waiting.push(data.toString());
    if (waiting.length >= waitingMax) socket.pause();
    notify();
  });
  socket.on('ping', () => (heardAt = clock.monotonicMs()));
  let advice = '';
  socket.on('redirect', (to, request) => {
    if (!request.hasHeader('authorization') || belongsTo(new URL(url), new URL(to))) return;
    request.removeHeader('authorization');
    advice = ` (it did not get the token of ${hostOf(url)}: name ${hostOf(to)} in STARLING_SOURCES if it may have it)`;
  });
  socket.on('unexpected-response', (request, { statusCode = 0, statusMessage, headers: { 'x-error-message': says } }) => {
    const sentence = `${hostOf(socket.url)} answered ${statusCode}: ${String(says ?? statusMessage)}${advice}`;
    fail(isRefusal(statusCode) ? new StreamRefused(sentence) : new Error(sentence));
    request.destroy();
  });
  socket.on('error', (cause) => fail(new Error(`${hostOf(socket.url)}: ${cause.message}`)));
  socket.once('close', (code) => fail(new Error(`${hostOf(url)} closed the connection (${code})`)));
  const watchSilence = async () => {
    while (!over.signal.aborted) {
      await clock.sleep(silentMs / 3, over.signal);
      if (clock.monotonicMs() - heardAt > silentMs) fail(new Error(`${hostOf(url)} was silent for ${silentMs / 1_000} s`));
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
        // More comes soon, and a batch costs one transaction.
        if (failure === undefined && waiting.length < gatheredMax) await clock.sleep(gatherMs, over.signal);
        continue;
      }
      const frames = waiting.slice(0, gatheredMax);
      waiting = waiting.slice(gatheredMax);
      if (socket.isPaused && waiting.length < waitingMax / 2) socket.resume();
      yield frames;
    }
  } finally {
    over.abort();
    signal.removeEventListener('abort', stop);
    socket.terminate();
  }
}

/** Is the host `to` the server `from` itself or a part of it, such as `streaming.` before its name? Only then it may know the token, and not in plain text. */
export function belongsTo(from: URL, to: URL): boolean {
  return (to.host === from.host || to.host.endsWith(`.${from.host}`)) && (to.protocol === from.protocol || to.protocol === 'wss:');
}

/** Is the status one that stays until somebody changes the address or the token? */
export function isRefusal(status: unknown): boolean {
  return typeof status === 'number' && status >= 400 && status < 500 && status !== 408 && status !== 429;
}

/** Addresses may have a token. */
export function hostOf(url: string): string {
  return new URL(url).host;
}
