// Prints each event of a GraphQL subscription as a line of JSON. Set TOKEN to subscribe as a user.
// Usage: node subscribe.mjs 'subscription { publicTimeline { node { text } } }'
import { createClient } from 'graphql-ws';
import { WebSocket } from 'ws';

const { STARLING_URL = 'http://localhost:8080/graphql', TOKEN } = process.env;
const client = createClient({
  url: STARLING_URL.replace('http', 'ws'),
  webSocketImpl: WebSocket,
  connectionParams: TOKEN ? { authorization: `Bearer ${TOKEN}` } : {},
});

try {
  for await (const result of client.iterate({ query: process.argv[2] })) console.log(JSON.stringify(result));
} catch (error) {
  // The client throws a list of GraphQL errors, or an event of the WebSocket.
  console.error(Array.isArray(error) ? error[0].message : error.reason || `No connection to ${STARLING_URL}. Is Starling running?`);
  process.exitCode = 1;
}
