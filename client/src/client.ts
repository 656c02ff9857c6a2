import type { ClientContext } from './context.ts';
import { bearer, refreshingCredentials, type AuthHeaders, type Credentials } from './credentials.ts';
import { StarlingError } from './error.ts';
import { iterate } from './iterate.ts';
import { checkOptions, toGraphqlUrl } from './options.ts';
import { PositionTracker, isPosition } from './position.ts';
import { printDocument } from './print.ts';
import { migrate, type MigrateOptions } from './migrate.ts';
import type { MigrationRow } from './migration-rows.ts';
import { readEvents, readNotifications } from './read-feed.ts';
import { request } from './request.ts';
import { createSharedSocket, type OpenWebSocket } from './socket.ts';
import { runSubscription } from './subscribe.ts';
import type { Client, ClientOptions, CreateClient, EventsOptions, ServerClientOptions, NotificationsOptions } from './types.ts';
import { upload } from './upload.ts';
import { watchPosts } from './watch-posts.ts';

/** Returns `createClient` for a platform's WebSocket implementation. */
export function createClientFactory(openWebSocket: OpenWebSocket): CreateClient {
  function createClient(options: ClientOptions | ServerClientOptions): Client {
    checkOptions(options);
    const closing = new AbortController();
    const context: ClientContext = {
      url: toGraphqlUrl(options.url),
      timeoutMs: options.timeoutMs,
      retries: options.retries,
      onPartialData: options.onPartialData,
      credentials: createCredentials(options, closing.signal),
      position: new PositionTracker(),
      closed: [closing.signal],
    };
    const client = assemble(context, closing, openWebSocket);
    const { serverKey } = options;
    if (serverKey === undefined) return client;
    return Object.assign(client, {
      events: (selection?: EventsOptions<string>) => readEvents(context, selection),
      notifications: (selection?: NotificationsOptions) => readNotifications(context, selection),
      migrate: (rows: Iterable<MigrationRow> | AsyncIterable<MigrationRow>, settings?: MigrateOptions) => migrate(context, rows, settings),
      asUser(externalId: string | number): Client {
        if (typeof externalId === 'string' ? externalId === '' : !Number.isSafeInteger(externalId))
          throw new TypeError("asUser takes the user's external id, as a non-empty string or an integer.");
        const credentials = fixed({ ...bearer(serverKey, 'serverKey'), 'starling-user': encodeURIComponent(externalId) });
        const own = new AbortController();
        return assemble({ ...context, credentials, closed: [closing.signal, own.signal] }, own, openWebSocket);
      },
    });
  }
  return createClient as CreateClient;
}

const fixed = (headers: AuthHeaders): Credentials => ({ get: () => headers });

function createCredentials(options: ClientOptions | ServerClientOptions, closed: AbortSignal): Credentials {
  const { token = null } = options;
  // An undefined key usually means that an environment variable is missing.
  if ('serverKey' in options) return fixed(bearer(options.serverKey, 'serverKey'));
  if (typeof token === 'function') return refreshingCredentials(token, closed);
  return fixed(token === null ? {} : bearer(token, 'token'));
}

function assemble(context: ClientContext, closing: AbortController, openWebSocket: OpenWebSocket): Client {
  const socket = createSharedSocket(context, openWebSocket);
  return {
    request: async (document, ...[variables, options]) => request(context, printDocument(document), variables, options),
    subscribe(document, ...[variables, options]) {
      const operation = { query: printDocument(document), variables };
      return iterate((subscriber) => runSubscription(context, socket, operation, subscriber), options ?? {}, context.closed);
    },
    watchPosts: (document, variables, options) => watchPosts(context, socket, { query: printDocument(document), variables }, options ?? {}),
    upload: (image, options) => upload(context, image, options),
    get position() {
      return context.position.current;
    },
    advanceTo(position) {
      if (!position) return;
      if (!isPosition(position))
        throw new TypeError('Invalid position. Pass the "position" of a client, a mutation or an event, unchanged.');
      context.position.advanceTo(position);
    },
    close: () => closing.abort(new StarlingError('CLOSED', 'The client has been closed.')),
  };
}
