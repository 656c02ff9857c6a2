import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { WebSocketServer, type WebSocket } from 'ws';

// A test double of Bluesky's Jetstream server (protocol version 1), since tests have no internet access. It replays from a cursor, then
// streams live.

const collection = 'app.bsky.feed.post';

export interface JetstreamDouble {
  readonly url: string;
  /** Adds a post event and sends it to all connected clients. */
  post(text: string): void;
  delete(number: number): void;
  /** Deletes the account that wrote all the posts. */
  deleteAccount(): void;
  /** Sends a raw frame. */
  send(frame: string): void;
  /** Drops all connections without a close frame. */
  cut(): void;
  connections(): number;
  close(): Promise<void>;
}

export async function startJetstreamDouble(): Promise<JetstreamDouble> {
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0, path: '/subscribe' });
  await once(server, 'listening');
  const events: { time: number; frame: string }[] = [];
  let connections = 0;
  const sockets = new Set<WebSocket>();
  server.on('connection', (socket, request) => {
    connections += 1;
    const cursor = Number(new URL(request.url!, 'ws://x').searchParams.get('cursor') ?? Infinity);
    for (const { time, frame } of events) if (time >= cursor) socket.send(frame);
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
  });
  let number = 0;
  const did = 'did:web:ana.example.com';
  const addEvent = (kind: string, payload: object) => {
    const time = Date.now() * 1_000 + (events.length % 1_000);
    const frame = JSON.stringify({ did, time_us: time, kind, [kind]: payload });
    events.push({ time, frame });
    for (const socket of sockets) socket.send(frame);
  };
  const add = (rkey: string, operation: string, record?: object) =>
    addEvent('commit', { rev: String(events.length).padStart(13, '0'), operation, collection, rkey, ...(record && { record }) });
  return {
    url: `ws://127.0.0.1:${(server.address() as AddressInfo).port}/subscribe`,
    post: (text) => add(`post${++number}`, 'create', { $type: collection, text, createdAt: new Date().toISOString() }),
    delete: (which) => add(`post${which}`, 'delete'),
    deleteAccount: () => addEvent('account', { active: false, did, seq: events.length, status: 'deleted', time: new Date().toISOString() }),
    send: (frame) => sockets.forEach((socket) => socket.send(frame)),
    cut: () => sockets.forEach((socket) => socket.terminate()),
    connections: () => connections,
    async close() {
      for (const socket of sockets) socket.terminate();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
