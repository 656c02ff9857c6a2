import { connect, createServer } from 'node:net';
import type { Socket } from 'node:net';

/** How long a client may take nothing of the last bytes from a gateway before its connection is closed. */
const lingerMs = 10_000;

/** How long a gateway may take to accept a connection, before the next one is tried. */
const connectTimeoutMs = 1_000;

export interface Balancer {
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Gives each new connection to the next target in turn, and skips those that do not listen. It passes on bytes and does not know HTTP.
 * This is enough for a cluster on one machine. Several machines need a real load balancer.
 * `port` 0: any free port. @throws when the port is taken.
 */
export async function startBalancer(at: { host: string; port: number }, targets: readonly number[]): Promise<Balancer> {
  const open = new Set<Socket>();
  let turn = 0;

  function serve(client: Socket): void {
    open.add(client);
    client.setNoDelay(true);
    client.on('close', () => open.delete(client));
    // Without a listener, an error of a client that has gone would end the process.
    client.on('error', () => client.destroy());
    const first = turn++;
    forward(
      client,
      targets.map((_, index) => targets[(first + index) % targets.length]!),
    );
  }

  const server = createServer(serve);
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(at.port, at.host, () => resolve());
  });
  return {
    port: (server.address() as { port: number }).port,
    async close() {
      const closed = new Promise((resolve) => server.close(resolve));
      for (const socket of open) socket.destroy();
      await closed;
    },
  };
}

function forward(client: Socket, [port, ...others]: readonly number[]): void {
  if (port === undefined) return void client.destroy();
  const target = connect({ port, host: '127.0.0.1', timeout: connectTimeoutMs });
  let connected = false;
  const giveUp = (): void => {
    target.destroy();
    if (connected) client.destroy();
    else forward(client, others);
  };
  target.once('error', giveUp);
  target.once('timeout', giveUp);
  client.once('close', () => target.destroy());
  target.once('connect', () => {
    connected = true;
    target.setTimeout(0);
    target.setNoDelay(true);
    target.on('close', () => finish(client, target.readableEnded));
    client.pipe(target).pipe(client);
  });
}

/** The gateway has closed. A slow client still gets the last bytes, such as the reason why a WebSocket is closed. */
function finish(client: Socket, whole: boolean): void {
  if (!whole) return void client.destroy();
  client.setTimeout(lingerMs, () => client.destroy());
  client.destroySoon();
}
