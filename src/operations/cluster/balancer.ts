import { connect, createServer, isIPv4, type Socket } from 'node:net';
import { plainAddress } from '../../config/addresses/trusted-proxies.ts';

/** Idle timeout for a client that still has data to read after the gateway closed the connection. */
const lingerMs = 10_000;

/** How long a gateway may take to accept a connection, before the next one is tried. */
const connectTimeoutMs = 1_000;

export interface Balancer {
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Starts a round-robin TCP load balancer that skips unreachable targets. It is meant for a cluster on one machine: use a real load balancer
 * for several machines. Port 0 selects a free port.
 * @throws if the port is in use.
 */
export async function startBalancer(address: { host: string; port: number }, targets: readonly number[]): Promise<Balancer> {
  const open = new Set<Socket>();
  let turn = 0;

  function serve(client: Socket): void {
    open.add(client);
    client.setNoDelay(true);
    client.on('close', () => open.delete(client));
    // Without a listener, an error on a disconnected client would crash the process.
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
    server.listen(address.port, address.host, () => resolve());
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
  const target = connect({ port, host: '127.0.0.1', localAddress: sourceFor(client), timeout: connectTimeoutMs });
  let connected = false;
  const onFailure = (): void => {
    target.destroy();
    if (connected) client.destroy();
    else forward(client, others);
  };
  target.once('error', onFailure);
  target.once('timeout', onFailure);
  client.once('close', () => target.destroy());
  target.once('connect', () => {
    connected = true;
    target.setTimeout(0);
    target.setNoDelay(true);
    target.on('close', () => finish(client, target.readableEnded));
    client.pipe(target).pipe(client);
  });
}

/** A gateway of a new site admits the clients of its own machine, so other clients must not appear to come from 127.0.0.1. */
function sourceFor({ remoteAddress = '', localAddress = '' }: Socket): string {
  if (['127.0.0.1', '::1'].includes(plainAddress(remoteAddress))) return '127.0.0.1';
  const arrival = plainAddress(localAddress);
  return isIPv4(arrival) && arrival !== '127.0.0.1' ? arrival : '127.0.0.2';
}

/** After the gateway has closed, lets a slow client read the remaining bytes, such as a WebSocket close reason. */
function finish(client: Socket, endedCleanly: boolean): void {
  if (!endedCleanly) return void client.destroy();
  client.setTimeout(lingerMs, () => client.destroy());
  client.destroySoon();
}
