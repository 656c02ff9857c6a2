// Receives Starling's webhook, and has the club's account congratulate everyone who runs 10 km.
import express from 'express';
import { Webhook, WebhookVerificationError } from 'standardwebhooks';
import { StarlingError } from 'starling-client';

const EnsureClub = 'mutation { ensureUser(input: { externalId: "club", handle: "club", name: "Running club" }) { created } }';
const Reply = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { position } }';

// A migrated run has an `externalId`.
const isNewLongRun = ({ type, data }) => type === 'post.created' && !data.externalId && data.data?.run?.meters >= 10_000;

/** @param {import('starling-client').ServerClient} client */
export function webhookRoutes(client, secret) {
  const webhook = new Webhook(secret);

  async function congratulate({ id, position, data }) {
    client.advanceTo(position);
    await client.request(EnsureClub);
    // An event can be delivered twice. With its id as the commandId, the second attempt has no effect.
    const input = { text: 'Double digits. Well done!', inReplyTo: data.postId, commandId: id };
    try {
      await client.asUser('club').request(Reply, { input });
    } catch (error) {
      // A retry would not help if the run has been deleted, for example. Waiting for a rate limit would hold up all later events.
      const isRefused = error instanceof StarlingError && (error.userErrors.length > 0 || error.code === 'RATE_LIMITED');
      if (!isRefused) throw error;
    }
  }

  const routes = express.Router();
  // The signature covers the exact bytes of the body. Starling retries until it gets a 2xx response.
  routes.post('/', express.raw({ type: 'application/json' }), async (request, response) => {
    const { events } = webhook.verify(request.body ?? '', request.headers);
    for (const event of events) if (isNewLongRun(event)) await congratulate(event);
    response.sendStatus(204);
  });
  routes.use((error, request, response, next) => (error instanceof WebhookVerificationError ? response.sendStatus(401) : next(error)));
  return routes;
}
