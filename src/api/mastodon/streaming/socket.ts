import { createConnectionLimit, whenClosed } from '../../../gateway/connection-limit.ts';
import { findScopedSession } from '../../../gateway/sessions/find-session.ts';
import type { SignedIn } from '../../../gateway/sessions/sessions.ts';
import { tryAgainCode } from '../../../gateway/websocket/client.ts';
import type { Client } from '../../../gateway/websocket/client.ts';
import type { SocketHandler } from '../../../gateway/websocket/protocol.ts';
import type { SocketRoute } from '../../../gateway/websocket/websocket.ts';
import { limits } from '../../../config/limits.ts';
import type { NetworkServices } from '../../../network/model/context.ts';
import { parseJsonFields } from '../transport/json-fields.ts';
import { Params } from '../transport/params.ts';
import { Refusal, refusalOf } from '../transport/refusal.ts';
import { openStream, parseStream } from './streams.ts';
import type { StreamName } from './streams.ts';
import { createNetworkContext } from '../../context.ts';

/** "Policy violation" of RFC 6455. */
const tokenEndedCode = 1008;

/** Streaming by WebSocket. A page can send no header, so masto.js offers its token as the subprotocol; the gateway echoes that. */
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
        return (await admit(session.userId, whenClosed(socket))) ? (client) => converse(services, client, session, query) : 429;
      } catch (error) {
        return refusalOf(error, services.maskError).status;
      }
    },
  };
}

function converse(services: NetworkServices, client: Client, session: SignedIn, query: Params): SocketHandler {
  /** By the JSON of their names. */
  const open = new Map<string, AbortController>();
  /** Also those that were given up meanwhile: they still cost work. */
  let opening = 0;
  const forgetSession = services.sessions.onEnd(session, () => client.socket.close(tokenEndedCode, 'The access token is invalid'));
  const comeAgain = () => client.socket.close(tryAgainCode, 'Try again');

  async function obey(type: string | undefined, params: Params): Promise<void> {
    if (type !== 'subscribe' && type !== 'unsubscribe')
      throw new Refusal(400, 'A message is short JSON whose "type" is subscribe or unsubscribe.');
    const name = parseStream(params.text('stream') ?? '', params);
    const key = JSON.stringify(name);
    if (type === 'unsubscribe') open.get(key)?.abort();
    else if (!open.has(key)) await subscribe(name, key);
  }

  async function subscribe(name: StreamName, key: string): Promise<void> {
    const max = limits.subscriptionsPerSocketMax;
    if (open.size >= max || opening >= max) throw new Refusal(429, `A socket has at most ${max} streams. Unsubscribe from one first.`);
    const ending = new AbortController();
    open.set(key, ending);
    ending.signal.addEventListener('abort', () => open.delete(key));
    opening += 1;
    try {
      await openStream(name, {
        context: createNetworkContext(services, session, client.clientInfo),
        signal: ending.signal,
        whenWritable: () => client.whenWritable(),
        send: (event, payload) => client.write(JSON.stringify({ stream: name, event, payload })),
        fail: comeAgain,
      });
    } catch (error) {
      ending.abort();
      throw error;
    } finally {
      opening -= 1;
    }
  }

  function tell(error: unknown): void {
    const { message, status } = refusalOf(error, services.maskError);
    client.writeOrClose(JSON.stringify({ error: message, status }));
    // No app subscribes again on a socket that stays open.
    if (status >= 500) comeAgain();
  }

  async function read(data: Buffer): Promise<void> {
    const fields = data.length <= limits.subscribeBytesMax ? parseJsonFields(data.toString()) : undefined;
    const params = new Params(fields ?? []);
    if (client.isOpen) await obey(params.text('type'), params);
  }

  if (query.has('stream')) obey('subscribe', query).catch(tell);
  return {
    receive: (data) => read(data).catch(tell),
    async closed() {
      forgetSession();
      for (const ending of open.values()) ending.abort();
    },
  };
}
