import type { Clock } from '../../platform/clock.ts';

/** The subset of the WebSocket interface that pings need. */
export interface PingSocket {
  ping(): void;
  terminate(): void;
  on(event: 'pong', listener: () => void): unknown;
}

/** Terminates connections that have not sent a pong by the time of the next ping. These clients have disappeared or stopped reading. */
export function startPings<Socket extends PingSocket>(
  sockets: () => Iterable<Socket>,
  { clock, intervalMs }: { clock: Clock; intervalMs: number },
) {
  const stopped = new AbortController();
  const awaitingPong = new WeakSet<Socket>();

  async function run(): Promise<void> {
    while (!stopped.signal.aborted) {
      await clock.sleep(intervalMs, stopped.signal);
      if (stopped.signal.aborted) return;
      for (const socket of sockets()) {
        if (awaitingPong.has(socket)) {
          socket.terminate();
          continue;
        }
        awaitingPong.add(socket);
        socket.ping();
      }
    }
  }
  void run();

  return {
    watch: (socket: Socket): void => void socket.on('pong', () => awaitingPong.delete(socket)),
    stop: (): void => stopped.abort(),
  };
}
