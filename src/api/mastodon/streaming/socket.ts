import { createConnectionLimit, whenClosed } from '../../../gateway/connection-limit.ts';
import { findScopedSession } from '../../../gateway/sessions/find-session.ts';
import type { Session } from '../../../gateway/sessions/sessions.ts';
import { tryAgainCode, type Client } from '../../../gateway/websocket/client.ts';
import type { SocketHandler } from '../../../gateway/websocket/protocol.ts';
import type { SocketRoute } from '../../../gateway/websocket/websocket.ts';
import { limits } from '../../../config/limits.ts';
import type { NetworkServices } from '../../../network/model/context.ts';
import { parseJsonFields } from '../transport/json-fields.ts';
import { Params } from '../transport/params.ts';
import { MastodonError, toMastodonError } from '../transport/errors.ts';
import { openStream, parseStream, type StreamName } from './streams.ts';
import { createNetworkContext } from '../../context.ts';

/** The close code "Policy Violation" (RFC 6455). */
const tokenEndedCode = 1008;

/** Streaming over WebSocket. Browsers cannot set headers, so masto.js sends its token as the subprotocol, which the gateway echoes. */
export function streamingSocket(services: NetworkServices): SocketRoute {
  const admit = createConnectionLimit('app WebSockets', limits.appStreamsPerUserMax, services.siblings);
  return {
    path: /^\/api\/v1\/streaming\/?$/,
    async accept({ url = '', headers, socket }) {
      try {
        const query = new Params([...new URLSearchParams(/\?.*/s.exec(url)?.[0])]);
        const token = query.text('access_token') ?? headers['sec-websocket-protocol'];
        const session = await findScopedSession(services.sessions, headers.authorization ?? (token && `Bearer ${token}`));
        if (session === null) return 401;
        return (await admit(session.userId, whenClosed(socket))) ? (client) => createHandler(services, client, session, query) : 429;
      } catch (error) {
        return toMastodonError(error, services.maskError).status;
      }
    },
  };
}

function createHandler(services: NetworkServices, client: Client, session: Session, query: Params): SocketHandler {
  /** Keyed by the stream name as JSON. */
  const open = new Map<string, AbortController>();
  /** Includes streams that were canceled while opening, because they still consume resources. */
  let opening = 0;
  const unwatchSession = services.sessions.onEnd(session, () => client.socket.close(tokenEndedCode, 'The access token is invalid'));
  const requestReconnect = () => client.socket.close(tryAgainCode, 'Try again');

  async function handleMessage(type: string | undefined, params: Params): Promise<void> {
    if (type !== 'subscribe' && type !== 'unsubscribe')
      throw new MastodonError(400, 'Send a short JSON object with "type" set to "subscribe" or "unsubscribe".');
    const name = parseStream(params.text('stream') ?? '', params);
    const key = JSON.stringify(name);
    if (type === 'unsubscribe') open.get(key)?.abort();
    else if (!open.has(key)) await subscribe(name, key);
  }

  async function subscribe(name: StreamName, key: string): Promise<void> {
    const max = limits.subscriptionsPerSocketMax;
    if (open.size >= max || opening >= max)
      throw new MastodonError(429, `A connection can have at most ${max} streams. Unsubscribe from one first.`);
    const controller = new AbortController();
    open.set(key, controller);
    controller.signal.addEventListener('abort', () => open.delete(key));
    opening += 1;
    try {
      await openStream(name, {
        context: createNetworkContext(services, session, client.clientInfo),
        signal: controller.signal,
        whenWritable: () => client.whenWritable(),
        send: (event, payload) => client.write(JSON.stringify({ stream: name, event, payload })),
        fail: requestReconnect,
      });
    } catch (error) {
      controller.abort();
      throw error;
    } finally {
      opening -= 1;
    }
  }

  function sendError(error: unknown): void {
    const { message, status } = toMastodonError(error, services.maskError);
    client.writeOrClose(JSON.stringify({ error: message, status }));
    // Apps resubscribe only after reconnecting, so close the socket.
    if (status >= 500) requestReconnect();
  }

  async function read(data: Buffer): Promise<void> {
    const fields = data.length <= limits.subscribeBytesMax ? parseJsonFields(data.toString()) : undefined;
    const params = new Params(fields ?? []);
    if (client.isOpen) await handleMessage(params.text('type'), params);
  }

  if (query.has('stream')) handleMessage('subscribe', query).catch(sendError);
  return {
    receive: (data) => read(data).catch(sendError),
    async closed() {
      unwatchSession();
      for (const controller of open.values()) controller.abort();
    },
  };
}
