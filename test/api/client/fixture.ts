import { afterAll, beforeAll, onTestFinished } from 'vitest';
import { createClient } from '../../../client/src/node.ts';
import type { Client, ClientOptions } from '../../../client/src/types.ts';
import { register } from '../../support/graphql-client.ts';
import { startLossyProxy } from '../../support/lossy-proxy.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

export const createPost = 'mutation ($text: String!) { createPost(input: { text: $text }) { post { id } } }';

export async function post(client: Client, text: string): Promise<string> {
  return (await client.request(createPost, { text })).createPost.post.id;
}

export async function postCount(client: Client): Promise<number> {
  return (await client.request('{ viewer { postCount } }')).viewer.postCount;
}

export function openClient(options: ClientOptions): Client {
  const client = createClient(options);
  onTestFinished(() => client.close());
  return client;
}

/** Starts a system for the file. The returned function gives a test its own user, proxy and client. */
export function useSystem(settings?: Parameters<typeof startWholeSystem>[0]) {
  let system: WholeSystem;
  let users = 0;
  beforeAll(async () => void (system = await startWholeSystem({ ...settings, secondGateway: true })));
  afterAll(() => system.stop());
  return async () => {
    const handle = `user${++users}`;
    const { token } = await register(system.urls[0], handle);
    const proxy = await startLossyProxy(system.urls[0]);
    onTestFinished(() => proxy.close());
    return { system, handle, token, proxy, client: openClient({ url: proxy.url, token }) };
  };
}
