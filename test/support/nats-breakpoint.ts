import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** A proxy that stops a NATS client at a chosen request. To everyone else, the client has then died or been suspended. */
export interface NatsBreakpoint {
  readonly url: string;
  /** Holds back everything that the client sends, beginning with the first data that matches. Resolves at that moment. */
  stopAt(pattern: RegExp): Promise<void>;
  /** Delivers what was held back, however late. */
  resume(): void;
  close(): void;
}

export async function startNatsBreakpoint(serverUrl: string): Promise<NatsBreakpoint> {
  const sockets: Socket[] = [];
  let breakpoint: { readonly pattern: RegExp; readonly reached: () => void } | undefined;
  let held: (() => void)[] | undefined;
  const listener = createServer({ noDelay: true }, (client) => {
    const server = connect({ host: '127.0.0.1', port: Number(new URL(serverUrl).port), noDelay: true });
    sockets.push(client, server);
    for (const socket of [client, server]) socket.on('error', () => {});
    client.on('close', () => server.destroy());
    server.on('close', () => client.destroy());
    server.pipe(client);
    client.on('data', (chunk) => {
      const text = chunk.toString('latin1');
      if (breakpoint?.pattern.test(text)) {
        breakpoint.reached();
        [breakpoint, held] = [undefined, []];
      }
      if (held === undefined) return void server.write(chunk);
      // Without answers to its pings, the client would reconnect to another server, and bypass the proxy.
      if (text.includes('PING\r\n')) server.write('PING\r\n');
      held.push(() => server.write(chunk));
    });
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `nats://127.0.0.1:${(listener.address() as AddressInfo).port}`,
    stopAt: (pattern) => new Promise((reached) => (breakpoint = { pattern, reached })),
    resume() {
      for (const send of held ?? []) send();
      held = undefined;
    },
    close() {
      for (const socket of sockets) socket.destroy();
      listener.close();
    },
  };
}
