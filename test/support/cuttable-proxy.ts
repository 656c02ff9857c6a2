import { connect, createServer, type Socket } from 'node:net';

/**
 * A TCP proxy that simulates a network partition in one or both directions. Data is held rather than dropped, as with TCP over a dead link.
 */
export interface CuttableProxy {
  readonly port: number;
  cut(direction: 'to-server' | 'to-client' | 'both'): void;
  heal(): void;
  /** Permanently stalls the current connections. New ones work. */
  abandon(): void;
  /** Closes the current connections. New ones work. */
  disconnect(): void;
  close(): Promise<void>;
}

export async function startCuttableProxy(
  target: { readonly host: string; readonly port: number } | { readonly path: string },
): Promise<CuttableProxy> {
  const pairs = new Set<{ readonly client: Socket; readonly server: Socket }>();
  const abandoned = new Set<{ readonly client: Socket; readonly server: Socket }>();
  const dead = { 'to-server': false, 'to-client': false };

  function apply(from: Socket, isDead: boolean): void {
    if (isDead) from.pause();
    else from.resume();
  }

  function forward(from: Socket, to: Socket, isDead: () => boolean): void {
    from.on('data', (chunk) => {
      if (!to.write(chunk)) {
        from.pause();
        to.once('drain', () => apply(from, isDead()));
      }
    });
    from.on('error', () => from.destroy());
    from.on('close', () => to.destroy());
    apply(from, isDead());
  }

  const listener = createServer((client) => {
    const server = connect(target);
    const pair = { client, server };
    pairs.add(pair);
    client.on('close', () => pairs.delete(pair));
    forward(client, server, () => dead['to-server']);
    forward(server, client, () => dead['to-client']);
  });
  await new Promise<void>((resolve) => void listener.listen(0, '127.0.0.1', resolve));

  function set(toServer: boolean, toClient: boolean): void {
    dead['to-server'] = toServer;
    dead['to-client'] = toClient;
    for (const { client, server } of pairs) {
      apply(client, toServer);
      apply(server, toClient);
    }
  }
  return {
    port: (listener.address() as { port: number }).port,
    cut: (direction) => set(direction !== 'to-client', direction !== 'to-server'),
    heal: () => set(false, false),
    abandon() {
      set(true, true);
      for (const pair of pairs) abandoned.add(pair);
      pairs.clear();
      set(false, false);
    },
    disconnect() {
      for (const { client } of pairs) client.destroy();
    },
    async close() {
      for (const { client, server } of [...pairs, ...abandoned]) {
        client.destroy();
        server.destroy();
      }
      await new Promise((resolve) => listener.close(resolve));
    },
  };
}
