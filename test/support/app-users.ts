import { gql, register } from './graphql-client.ts';
import { appAt } from './mastodon-app.ts';
import { newApp } from './oauth-app.ts';

export type AppUser = Awaited<ReturnType<typeof joinWithApp>>;

/** Registers a user who calls both the Mastodon API and GraphQL. */
export async function joinWithApp(url: string, handle: string) {
  const { token } = await register(url, handle);
  const app = appAt(url, token);
  return {
    ...app,
    token,
    handle,
    id: (await app.get('accounts/verify_credentials')).id as string,
    say: (status: string, more: object = {}) => app.post('statuses', { status, ...more }),
    ids: async (path: string): Promise<string[]> => (await app.get(path)).map(({ id }: { id: string }) => id),
    gql: (document: string, variables: Record<string, unknown> = {}) => gql(url, document, variables, token),
    withScopes: async (scopes: string) => appAt(url, await (await newApp(url, scopes)).logIn(token)),
  };
}
