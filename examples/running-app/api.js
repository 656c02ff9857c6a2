// The product's own API. Everything else goes directly from the browser to Starling.
import express from 'express';
import { StarlingError } from 'starling-client';
import { requireLogin, users } from './users.js';

// The browser only gives kudos. With this scope, its token cannot post, send messages or change the user's name.
const CreateToken = `mutation ($externalId: ID!, $name: String!, $data: JSON) {
  ensureUser(input: { externalId: $externalId, name: $name, data: $data }) { created }
  createUserToken(input: { externalId: $externalId, expiresInSeconds: 900, scopes: [EXTENSION] }) { token }
}`;

const CreateRun = `mutation ($input: CreatePostInput!) {
  createPost(input: $input) { position }
}`;

/** @param {import('starling-client').ServerClient} client */
export function apiRoutes(client, starlingUrl) {
  const routes = express.Router();
  routes.get('/config', (request, response) => response.json({ starlingUrl, users }));
  routes.use(requireLogin, express.json());

  routes.post('/token', async ({ user }, response) => {
    const { createUserToken } = await client.request(CreateToken, { externalId: user.id, name: user.name, data: { city: user.city } });
    response.json({ token: createUserToken.token });
  });

  // Only a server key can attach data to a post, so every distance passes this check.
  routes.post('/runs', async ({ user, body: { meters, text = '' } = {} }, response) => {
    if (!Number.isInteger(meters) || meters < 100 || meters > 300_000)
      return response.status(422).json({ message: 'A run must be between 0.1 and 300 km long.' });
    // The app has no handles, so a name with "@" in the text must not mention anyone.
    const { createPost } = await client.asUser(user.id).request(CreateRun, { input: { text, mentions: [], data: { run: { meters } } } });
    return response.json({ position: createPost.position });
  });

  routes.use((error, request, response, next) => {
    if (error instanceof StarlingError && error.userErrors.length > 0) response.status(422).json({ message: error.userErrors[0].message });
    else if (error instanceof StarlingError && error.code === 'RATE_LIMITED') response.status(429).json({ message: error.message });
    else next(error);
  });
  return routes;
}
