import { CloseCode, GRAPHQL_TRANSPORT_WS_PROTOCOL, makeServer } from 'graphql-ws';
import type { ServerOptions } from 'graphql-ws';
import { DatabaseUnavailable } from '../../projections/postgres/database.ts';
import { limits } from '../../config/limits.ts';
import { createConnectionLimit } from '../connection-limit.ts';
import type { GatewayServices } from '../context.ts';
import { hasCode } from '../errors.ts';
import { findSession } from '../sessions/find-session.ts';
import { tryAgainCode } from './client.ts';
import type { Client } from './client.ts';
import type { OperationArgs, Operations } from './operations.ts';

// The protocol graphql-transport-ws, as npm graphql-ws runs it. The messages of subscriptions go past the library, straight to the socket.
//
// Close codes: 1013 for a client that is too slow, has too many connections, or comes while sessions cannot be looked up; 4403 when its session ends; 1001 when the gateway stops.
// The others are those of the protocol.

type ConnectionParams = Readonly<Record<string, unknown>>;

/** Any offer is accepted, so that the client can be told with 4406 what is wrong. */
export function chooseProtocol(offered: ReadonlySet<string>): string | false {
  return offered.has(GRAPHQL_TRANSPORT_WS_PROTOCOL) ? GRAPHQL_TRANSPORT_WS_PROTOCOL : ([...offered][0] ?? false);
}

/** One client's side of the protocol. */
export interface Conversation {
  /** Handles a message. Never rejects. */
  receive(data: Buffer, isBinary: boolean): Promise<void>;
  closed(code: number, reason: string): Promise<void>;
}

export function createProtocol(options: { services: GatewayServices; operations: Operations; connectionInitMs: number }) {
  const { services } = options;
  const server = makeServer(serverOptions(options));

  function failed(client: Client, error: unknown): void {
    // The library throws over messages that only a server sends.
    if (/^Unexpected message of type \w+ received$/.test((error as Error).message)) return refuseMessage(client);
    // Clients of graphql-ws do not come again after 4500, but they do after 1013.
    if (error instanceof DatabaseUnavailable) {
      // For the log.
      services.maskError(error);
      return client.socket.close(tryAgainCode, 'OVERLOADED');
    }
    services.logger.error({ err: error }, 'a message over a WebSocket could not be handled');
    client.socket.close(CloseCode.InternalServerError, 'Internal server error');
  }

  return {
    open(client: Client): Conversation {
      let handle: (message: string) => Promise<void> = async () => undefined;
      const closed = server.opened(
        {
          protocol: client.socket.protocol,
          send: (message) => client.writeOrClose(message),
          close: (code, reason) => client.socket.close(code ?? CloseCode.InternalServerError, reason ?? ''),
          onMessage: (handler) => (handle = handler),
        },
        client,
      );
      return {
        async receive(data, isBinary) {
          if (!client.isOpen) return;
          if (isBinary) return refuseMessage(client);
          client.messageBytes = data.length;
          await handle(data.toString()).catch((error: unknown) => failed(client, error));
        },
        async closed(code, reason) {
          await closed(code, reason);
        },
      };
    },
  };
}

function serverOptions({
  services,
  operations,
  connectionInitMs,
}: {
  services: GatewayServices;
  operations: Operations;
  connectionInitMs: number;
}): ServerOptions<ConnectionParams, Client> {
  const admit = createConnectionLimit('GraphQL WebSockets', limits.socketsPerUserMax, services.siblings);
  return {
    connectionInitWaitTimeout: connectionInitMs,
    async onConnect(context) {
      const { connectionParams, extra } = context;
      // The library would keep them as long as the connection.
      Reflect.deleteProperty(context, 'connectionParams');
      if (!(await signIn(services, extra, connectionParams))) return false;
      if (!extra.session || (await admit(extra.session.userId, extra.whenClosed()))) return true;
      extra.socket.close(tryAgainCode, 'RATE_LIMITED');
      return false;
    },
    onClose: ({ extra }) => extra.forgetSession(),
    onSubscribe({ extra, subscriptions }, id, payload) {
      const { query, variables, operationName } = payload;
      // The library would keep them as long as the operation.
      Reflect.deleteProperty(payload, 'variables');
      const request = { query, ...(variables ? { variables } : {}), ...(operationName ? { operationName } : {}) };
      return operations.prepare(extra, id, request, Object.keys(subscriptions).length);
    },
    subscribe: (args) => operations.subscribe(args as OperationArgs),
    execute: (args) => operations.execute(args as OperationArgs),
    onNext: (_ctx, _id, _payload, _args, result) => operations.formatResult(result),
    onError: (_ctx, _id, _payload, errors) => operations.formatErrors(errors),
  };
}

/** False closes with 4403. A client without a token is signed out. One whose token opens no session is refused, so that it notices. */
async function signIn(services: GatewayServices, client: Client, params: ConnectionParams | undefined): Promise<boolean> {
  const authorization = params?.['authorization'] ?? params?.['Authorization'];
  if (authorization === undefined || authorization === null) return true;
  if (typeof authorization !== 'string') return false;
  try {
    const session = await findSession(services.sessions, authorization);
    // The client may have gone while the session was looked up.
    if (session === null || !client.isOpen) return session === null;
    client.session = session;
    client.forgetSession = services.sessions.onEnd(session, () => client.socket.close(CloseCode.Forbidden, 'Forbidden'));
    return true;
  } catch (error) {
    if (hasCode(error, 'UNAUTHENTICATED') || hasCode(error, 'FORBIDDEN')) return false;
    throw error;
  }
}

function refuseMessage(client: Client): void {
  client.socket.close(CloseCode.BadRequest, 'Invalid message received');
}
