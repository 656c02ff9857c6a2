// Opens an account, posts, reads the home timeline, and is then pushed what comes. It needs the packages graphql-ws and ws.
import { createClient } from 'graphql-ws';
import { WebSocket } from 'ws';

const url = process.env.STARLING_URL ?? 'http://localhost:8080/graphql';
let token;

async function ask(query, variables) {
  const headers = { 'content-type': 'application/json', accept: 'application/graphql-response+json' };
  if (token) headers.authorization = `Bearer ${token}`;
  const answer = await fetch(url, { method: 'POST', headers, body: JSON.stringify({ query, variables }) });
  const { data, errors } = await answer.json();
  if (errors) throw new Error(`${errors[0].extensions.code}: ${errors[0].message}`);
  return data;
}

const account = { handle: `reader${Date.now()}`, password: 'correct horse' };
const register = 'mutation ($input: RegisterInput!) { register(input: $input) { token userErrors { message } } }';
({ token } = (await ask(register, { input: account })).register);
const { createPost } = await ask('mutation { createPost(input: { text: "Hello from a client" }) { position userErrors { message } } }');

const page = `query ($after: String, $atLeast: Position) {
  homeTimeline(first: 20, after: $after, atLeast: $atLeast) { edges { cursor node { text } } pageInfo { hasNextPage endCursor } }
}`;
const posts = [];
for (let after = null, more = true; more;) {
  const { edges, pageInfo } = (await ask(page, { after, atLeast: createPost.position })).homeTimeline;
  posts.push(...edges);
  ({ hasNextPage: more, endCursor: after } = pageInfo);
}
for (const { node } of posts) console.log('read:', node.text);

const connectionParams = { authorization: `Bearer ${token}` };
const live = createClient({ url: url.replace('http', 'ws'), webSocketImpl: WebSocket, connectionParams });
const query = 'subscription ($after: String) { homeTimeline(after: $after) { cursor node { text } } }';
for await (const { data } of live.iterate({ query, variables: { after: posts[0].cursor } }))
  console.log('pushed:', data.homeTimeline.node.text);
