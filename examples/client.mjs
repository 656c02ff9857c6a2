// Registers, posts, reads the home timeline, and then prints new posts as they arrive. It needs the packages graphql-ws and ws.
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from 'graphql-ws';
import { WebSocket } from 'ws';

const url = process.env.STARLING_URL ?? 'http://localhost:8080/graphql';
let token;

async function request(query, variables) {
  const headers = { 'content-type': 'application/json', accept: 'application/graphql-response+json' };
  if (token) headers.authorization = `Bearer ${token}`;
  const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify({ query, variables }) });
  const { data, errors } = await response.json();
  if (errors) throw Object.assign(new Error(errors[0].message), errors[0].extensions);
  return data;
}

// Every attempt carries the same commandId, so the mutation takes effect once even if a response was lost.
async function mutate(query, fields) {
  const input = { ...fields, commandId: crypto.randomUUID() };
  for (let attempt = 1; ; attempt++) {
    try {
      return await request(query, { input });
    } catch (error) {
      // A network error has no code.
      if (attempt === 5 || ![undefined, 'TIMEOUT', 'OVERLOADED'].includes(error.code)) throw error;
      await sleep(error.retryAfterMs ?? 1_000);
    }
  }
}

const account = { handle: `reader${Date.now()}`, password: 'correct horse' };
const register = 'mutation ($input: RegisterInput!) { register(input: $input) { token userErrors { message } } }';
({ token } = (await mutate(register, account)).register);
const post = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { position userErrors { message } } }';
const { createPost } = await mutate(post, { text: 'Hello from a client' });

const page = `query ($after: String, $atLeast: Position) {
  homeTimeline(first: 20, after: $after, atLeast: $atLeast) { edges { cursor node { text } } pageInfo { hasNextPage endCursor } }
}`;
const posts = [];
for (let after = null, more = true; more;) {
  const { edges, pageInfo } = (await request(page, { after, atLeast: createPost.position })).homeTimeline;
  posts.push(...edges);
  ({ hasNextPage: more, endCursor: after } = pageInfo);
}
for (const { node } of posts) console.log('read:', node.text);

const connectionParams = { authorization: `Bearer ${token}` };
const client = createClient({ url: url.replace('http', 'ws'), webSocketImpl: WebSocket, connectionParams, shouldRetry: () => true });
const query = 'subscription ($after: String) { homeTimeline(after: $after) { cursor node { text } } }';
// After reconnecting, graphql-ws subscribes again with this object. Keep its cursor current, or posts arrive twice.
const variables = { after: posts[0].cursor };
client.subscribe(
  { query, variables },
  {
    next({ data, errors }) {
      if (errors) return console.error(errors);
      variables.after = data.homeTimeline.cursor;
      console.log('received:', data.homeTimeline.node.text);
    },
    error: console.error,
    complete: () => void client.dispose(),
  },
);
