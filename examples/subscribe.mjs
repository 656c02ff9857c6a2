// Prints each event of a GraphQL subscription as a line of JSON. Set TOKEN to subscribe as a user.
// Usage: node subscribe.mjs 'subscription { publicTimeline { node { text } } }'
// Outside a checkout, first install the package starling-client, as docs/building/client.md describes.
import { createClient } from 'starling-client';

const { STARLING_URL = 'http://localhost:8080', TOKEN } = process.env;
const [query = 'subscription { publicTimeline { node { text } } }'] = process.argv.slice(2);
const client = createClient({ url: STARLING_URL, token: TOKEN || null, retries: 2 });
const onReset = () => console.error('Reconnected. Some events may be missing.');

try {
  for await (const data of client.subscribe(query, {}, { onReset })) console.log(JSON.stringify({ data }));
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
