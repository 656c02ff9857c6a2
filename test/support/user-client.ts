import { gql, register } from './graphql-client.ts';
import { subscribeLive } from './live-entries.ts';

export type UserClient = ReturnType<typeof userClient>;

export interface CreatedPost {
  readonly id: string;
  readonly url: string;
  readonly visibility: string;
  readonly media: readonly { readonly id: string; readonly url: string }[];
}

/** A GraphQL client for one user, or an anonymous client if there is no token. */
export function userClient(url: string, handle: string, token?: string) {
  const ask = (document: string, variables?: object) => gql(url, document, variables, token);
  return {
    handle,
    token,
    ask,
    /** Runs a mutation, and returns the code of its user error, if any. */
    act: async (mutation: string, input = ''): Promise<string | undefined> =>
      (await ask(`mutation { it: ${mutation}(input: { ${input} }) { userErrors { code } } }`)).it.userErrors[0]?.code,
    async post(text: string, more: object = {}): Promise<CreatedPost> {
      const document =
        'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id url visibility media { id url } } userErrors { code } } }';
      const { post, userErrors } = (await ask(document, { input: { text, ...more } })).createPost;
      if (post === null) throw new Error(userErrors[0]?.code);
      return post;
    },
    listen: <Entry>(field: string) =>
      subscribeLive<Entry>(`${url.replace('http', 'ws')}/graphql`, 'it', { query: `subscription { it: ${field} }` }, token),
  };
}

export async function signUp<const Handles extends readonly string[]>(url: string, ...handles: Handles) {
  const clients: UserClient[] = [];
  for (const handle of handles) clients.push(userClient(url, handle, (await register(url, handle)).token));
  return clients as { [At in keyof Handles]: UserClient };
}
