import { gql, register } from './graphql-client.ts';
import { subscribeLive } from './live-entries.ts';

export type Online = ReturnType<typeof online>;

export interface Written {
  readonly id: string;
  readonly url: string;
  readonly visibility: string;
  readonly media: readonly { readonly id: string; readonly url: string }[];
}

/** Somebody who asks a gateway; without a token, nobody. */
export function online(url: string, handle: string, token?: string) {
  const ask = (document: string, variables?: object) => gql(url, document, variables, token);
  return {
    handle,
    token,
    ask,
    /** The code of the refusal, if there is one. */
    act: async (mutation: string, input = ''): Promise<string | undefined> =>
      (await ask(`mutation { it: ${mutation}(input: { ${input} }) { userErrors { code } } }`)).it.userErrors[0]?.code,
    async post(text: string, more: object = {}): Promise<Written> {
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
  const people: Online[] = [];
  for (const handle of handles) people.push(online(url, handle, (await register(url, handle)).token));
  return people as { [At in keyof Handles]: Online };
}
