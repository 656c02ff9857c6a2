import { join } from 'node:path';
import { afterAll, beforeAll } from 'vitest';
import type { FeedNotification, ServerClient } from '../../client/src/index.ts';
import { createClient } from '../../client/src/node.ts';
import { serverKey } from './server-api.ts';
import { userClient } from './user-client.ts';
import { startWholeSystem, type WholeSystem } from './whole-system.ts';

export type Customer = Awaited<ReturnType<ReturnType<typeof useProduct>['customer']>>;

/** A system with a server key and an extension that exposes records, for the tests of one file. */
export function useProduct(settings: Parameters<typeof startWholeSystem>[0] = {}) {
  let count = 0;
  const product = {
    system: undefined as unknown as WholeSystem,
    server: undefined as unknown as ServerClient,
    url: '',

    /** Creates a user with a new external id. Their client uses the second gateway. */
    async customer(input: object = {}, scopes?: readonly string[]) {
      const externalId = `customer|${++count}`;
      const { ensureUser, createUserToken } = await product.server.request(
        `mutation ($input: EnsureUserInput!, $externalId: ID!, $scopes: [TokenScope!]) {
          ensureUser(input: $input) { user { id handle } } createUserToken(input: { externalId: $externalId, scopes: $scopes }) { token } }`,
        { input: { externalId, ...input }, externalId, scopes },
      );
      const { id, handle } = ensureUser.user as { id: string; handle: string };
      return {
        ...userClient(product.system.urls[1], handle, createUserToken.token),
        id,
        externalId,
        viaServer: product.server.asUser(externalId),
      };
    },

    /** Returns a function that reads the notifications since its last call. */
    async watchFeed(): Promise<() => Promise<FeedNotification[]>> {
      let after = (await readNotificationPage(product.url, 'after=now')).next;
      return async () => {
        const all: FeedNotification[] = [];
        for await (const each of product.server.notifications({ after, follow: false })) all.push(each);
        after = (await readNotificationPage(product.url, 'after=now')).next;
        return all;
      };
    },
  };
  beforeAll(async () => {
    product.system = await startWholeSystem({
      serverKeys: serverKey,
      secondGateway: true,
      extension: join(import.meta.dirname, 'records-extension.mjs'),
      ...settings,
    });
    [product.url] = product.system.urls;
    product.server = createClient({ url: product.url, serverKey });
  });
  afterAll(async () => {
    product.server?.close();
    await product.system?.stop();
  });
  return product;
}

interface NotificationPage {
  readonly notifications: readonly FeedNotification[];
  readonly next: string;
  readonly hasMore: boolean;
  readonly error?: { readonly code: string; readonly message: string };
}

export async function readNotificationPage(url: string, query: string, token = serverKey): Promise<NotificationPage> {
  return (
    await fetch(`${url}/events/notifications?${query}`, { headers: { authorization: `Bearer ${token}` } })
  ).json() as Promise<NotificationPage>;
}

export const toJsonLines = (rows: readonly (object | string)[]): string =>
  rows.map((row) => `${typeof row === 'string' ? row : JSON.stringify(row)}\n`).join('');

/** Sends a JSON request such as `POST /rest/user`, and returns the status of the response. */
export async function statusOf(url: string, line: string, token?: string, body?: object): Promise<number> {
  const [method, path] = line.split(' ') as [string, string];
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const response = await fetch(url + path, { method, headers, body: body ? JSON.stringify(body) : null });
  await response.arrayBuffer();
  return response.status;
}
