import { generatedHandle, generatedPassword } from '../generated-network.ts';
import { siteHomeQuery } from '../site-operations.generated.ts';

interface Status {
  readonly id: string;
  readonly content: string;
  readonly account: { readonly id: string };
}

/** What an app requests when it opens, besides the home timeline. */
const screens = [
  'v2/instance',
  'v1/accounts/verify_credentials',
  'v1/markers?timeline[]=home&timeline[]=notifications',
  'v1/notifications',
  'v1/notifications?types[]=mention',
  'v2/notifications',
  'v2/notifications/unread_count',
  'v1/timelines/public?local=true',
  'v1/conversations',
  'v1/favourites',
  'v1/bookmarks',
  'v1/lists',
  'v1/trends/tags',
  'v1/trends/statuses',
  'v2/suggestions',
  'v1/directory',
];

export type Member = Awaited<ReturnType<typeof logIn>>;

export async function logIn(url: string, rank: number) {
  let token = '';

  async function send<Body>(method: string, path: string, body?: object): Promise<Body> {
    const headers = { ...(token && { authorization: `Bearer ${token}` }), ...(body && { 'content-type': 'application/json' }) };
    const response = await fetch(`${url}/${path}`, { method, headers, ...(body && { body: JSON.stringify(body) }) });
    const text = await response.text();
    if (!response.ok || text.includes('"errors":')) throw new Error(`${method} /${path}: ${response.status} ${text.slice(0, 300)}`);
    return JSON.parse(text) as Body;
  }

  const query = `mutation { login(input: { handle: "${generatedHandle(rank)}", password: "${generatedPassword}" }) { token } }`;
  token = (await send<{ data: { login: { token: string } } }>('POST', 'graphql', { query })).data.login.token;

  return {
    token,
    /** Opens every screen of an app and the website's home page, scrolls, and writes and deletes a post. */
    async visit(): Promise<void> {
      for (const screen of screens) await send('GET', `api/${screen}`);
      await send('POST', 'graphql', { query: siteHomeQuery, variables: { first: 20 } });
      let page: Status[] = [];
      for (let pages = 0; pages < 5; pages++)
        page = await send('GET', `api/v1/timelines/home?limit=40${pages > 0 ? `&max_id=${page.at(-1)!.id}` : ''}`);
      const { id, account, content } = page[rank % page.length]!;
      const word = /<p>(\w+)/.exec(content)?.[1] ?? 'be';
      const profile = `v1/accounts/${account.id}`;
      for (const screen of [`v1/statuses/${id}/context`, `${profile}/statuses`, `${profile}/followers`, `v2/search?q=${word}`])
        await send('GET', `api/${screen}`);
      const reply = await send<Status>('POST', 'api/v1/statuses', { status: 'On second thought, no.', in_reply_to_id: id });
      await send('DELETE', `api/v1/statuses/${reply.id}`);
    },
  };
}
