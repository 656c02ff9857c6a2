// Signs up, posts, reads the home timeline, and then prints new posts as they arrive.
// Outside a checkout, first install the package starling-client, as docs/building/client.md describes.
import { createClient } from 'starling-client';

const url = process.env.STARLING_URL ?? 'http://localhost:8080';

const input = { handle: `reader${Date.now()}`, password: 'correct horse' };
const { register } = await createClient({ url }).request('mutation ($input: RegisterInput!) { register(input: $input) { token } }', {
  input,
});
const client = createClient({ url, token: register.token });

// The post is created once even if the request is retried, and the next query includes it.
await client.request('mutation { createPost(input: { text: "Hello from a client" }) { post { id } } }');
const { homeTimeline } = await client.request('{ homeTimeline { edges { node { text } } pageInfo { position } } }');
for (const { node } of homeTimeline.edges) console.log('read:', node.text);

// The subscription starts where the query ended, and resumes after a lost connection.
const newPosts = 'subscription ($since: Position) { homeTimeline(since: $since) { node { text } } }';
for await (const data of client.subscribe(newPosts, { since: homeTimeline.pageInfo.position })) {
  console.log('received:', data.homeTimeline.node.text);
}
