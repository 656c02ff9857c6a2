import { CloseCode, GRAPHQL_TRANSPORT_WS_PROTOCOL, makeServer, type ServerOptions } from 'graphql-ws';
import { DatabaseUnavailable } from '../../projections/postgres/database.ts';
import { limits } from '../../config/limits.ts';
import { createConnectionLimit } from '../connection-limit.ts';
import type { GatewayServices } from '../context.ts';
import { tryAgainCode, type Client } from './client.ts';
import type { OperationArgs, Operations } from './operations.ts';
import { authenticate } from './authenticate.ts';

// The graphql-transport-ws protocol, implemented by `graphql-ws`. Subscription events bypass the library and go directly to the socket.
//
// Close codes, in addition to the protocol's own:
// 1013: the client is too slow or has too many connections, or sessions cannot be looked up.
// 4403: the session ended.
// 1001: the gateway is shutting down.

type ConnectionParams = Readonly<Record<string, unknown>>;

/** Accepts any subprotocol, so that a client with the wrong one gets the informative close code 4406. */
export function chooseProtocol(offered: ReadonlySet<string>): string | false {
  return offered.has(GRAPHQL_TRANSPORT_WS_PROTOCOL) ? GRAPHQL_TRANSPORT_WS_PROTOCOL : ([...offered][0] ?? false);
}

/** Handles the protocol for one connection. */
export interface SocketHandler {
  /** Handles a message. Never rejects. */
  receive(data: Buffer, isBinary: boolean): Promise<void>;
  closed(code: number, reason: string): Promise<void>;
}

export function createProtocol(options: { services: GatewayServices; operations: Operations; connectionInitMs: number }) {
  const { services } = options;
  const server = makeServer(serverOptions(options));

  function handleError(client: Client, error: unknown): void {
    // The library throws if a client sends a server-only message type.
    if (/^Unexpected message of type \w+ received$/.test((error as Error).message)) return rejectMessage(client);
    // graphql-ws clients reconnect after 1013, but not after 4500.
    if (error instanceof DatabaseUnavailable) {
      // Called only to log the outage.
      services.maskError(error);
      return client.socket.close(tryAgainCode, 'OVERLOADED');
    }
    services.logger.error({ err: error }, 'could not handle a WebSocket message');
    client.socket.close(CloseCode.InternalServerError, 'Internal server error');
  }

  return {
    open(client: Client): SocketHandler {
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
          if (isBinary) return rejectMessage(client);
          client.messageBytes = data.length;
          await handle(data.toString()).catch((error: unknown) => handleError(client, error));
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
      // The library would retain these for the life of the connection.
      Reflect.deleteProperty(context, 'connectionParams');
      if (!(await authenticate(services, extra, connectionParams))) return false;
      if (!extra.session || extra.hasServerKey || (await admit(extra.session.userId, extra.whenClosed()))) return true;
      extra.socket.close(tryAgainCode, 'RATE_LIMITED');
      return false;
    },
    onClose: ({ extra }) => extra.unwatchSession(),
    onSubscribe({ extra, subscriptions }, id, payload) {
      const { query, variables, operationName, extensions } = payload;
      // The library would retain these for the life of the operation.
      Reflect.deleteProperty(payload, 'variables');
      Reflect.deleteProperty(payload, 'extensions');
      const request = {
        query,
        ...(variables ? { variables } : {}),
        ...(operationName ? { operationName } : {}),
        ...(extensions ? { extensions } : {}),
      };
      return operations.prepare(extra, id, request, Object.keys(subscriptions).length);
    },
    subscribe: (args) => operations.subscribe(args as OperationArgs),
    execute: (args) => operations.execute(args as OperationArgs),
    onNext: (_ctx, _id, _payload, _args, result) => operations.formatResult(result),
    onError: (_ctx, _id, _payload, errors) => operations.formatErrors(errors),
  };
}

function rejectMessage(client: Client): void {
  client.socket.close(CloseCode.BadRequest, 'Invalid message received');
}
