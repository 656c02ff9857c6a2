import type { Clock } from '../../platform/clock.ts';

/** What is used of a WebSocket. */
export interface PingSocket {
  ping(): void;
  terminate(): void;
  on(event: 'pong', listener: () => void): unknown;
}

/** Cuts off clients that are gone without a word, or do not read any more: they have not answered the last ping when the next is due. */
export function startPings<Socket extends PingSocket>(
  sockets: () => Iterable<Socket>,
  { clock, everyMs }: { clock: Clock; everyMs: number },
) {
  const stopped = new AbortController();
  const unanswered = new WeakSet<Socket>();

  async function run(): Promise<void> {
    while (!stopped.signal.aborted) {
      await clock.sleep(everyMs, stopped.signal);
      if (stopped.signal.aborted) return;
      for (const socket of sockets()) {
        if (unanswered.has(socket)) {
          socket.terminate();
          continue;
        }
        unanswered.add(socket);
        socket.ping();
      }
    }
  }
  void run();

  return {
    watch: (socket: Socket): void => void socket.on('pong', () => unanswered.delete(socket)),
    stop: (): void => stopped.abort(),
  };
}
