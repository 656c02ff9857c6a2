import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createSecureServer, type ServerOptions } from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { Webhook } from 'standardwebhooks';
import { onTestFinished } from 'vitest';
import { eventually } from './wait-for.ts';

export const webhookSecret = `whsec_${Buffer.alloc(32, 'current').toString('base64')}`;

export interface WebhookRequest {
  readonly id: string;
  readonly path: string;
  readonly headers: Record<string, string>;
  readonly body: string;
  readonly events: readonly { readonly id: string; readonly type: string; readonly data: { readonly text?: string } }[];
  readonly response: ServerResponse;
}

export type WebhookReceiver = Awaited<ReturnType<typeof startReceiver>>;

/** Starts a receiver that verifies requests with the reference library. It stops when the test ends. */
export async function startReceiver(tls?: ServerOptions) {
  const requests: WebhookRequest[] = [];
  const accepted: WebhookRequest[] = [];
  const texts = (): string[] => accepted.flatMap(({ events }) => events.flatMap(({ data }) => data.text ?? []));

  function accept(request: WebhookRequest): void {
    try {
      new Webhook(webhookSecret).verify(request.body, request.headers);
      accepted.push(request);
      request.response.writeHead(204).end();
    } catch {
      request.response.writeHead(401).end();
    }
  }

  const server = tls ? createSecureServer(tls) : createServer();
  server.on('request', (incoming: IncomingMessage, response: ServerResponse) => {
    const headers = incoming.headers as Record<string, string>;
    const receive = (body: string): void => {
      const request = { id: headers['webhook-id']!, path: incoming.url!, headers, body, events: JSON.parse(body).events, response };
      requests.push(request);
      receiver.handle(request);
    };
    text(incoming).then(receive, () => undefined);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const origin = tls ? `https://localhost:${port}` : `http://127.0.0.1:${port}`;

  const receiver = {
    origin,
    settings: { webhookUrl: `${origin}/hook`, webhookSecret },
    env: { STARLING_WEBHOOK_URL: `${origin}/hook`, STARLING_WEBHOOK_SECRET: webhookSecret },
    requests,
    accepted,
    accept,
    /** Replace this to inject failures. */
    handle: accept,
    /** The texts of the posts in accepted requests, including duplicates. */
    texts,
    /** Waits until this post is the latest one, and returns all texts. */
    until: (last: string): Promise<string[]> => eventually(() => texts().at(-1) === last && texts(), `"${last}" is delivered`, 30_000),
    /** Leaves the next request without a response, and accepts the following ones. */
    holdNext: (): Promise<WebhookRequest> =>
      new Promise((resolve) => {
        receiver.handle = (request) => {
          receiver.handle = accept;
          resolve(request);
        };
      }),
    stop: (): void => server.close().closeAllConnections(),
    restart: () => once(server.listen(port, '127.0.0.1'), 'listening'),
  };
  onTestFinished(receiver.stop);
  return receiver;
}
