// Sends each user's notifications through the product's own push provider. This example prints them instead.
import { readFile, rename, writeFile } from 'node:fs/promises';

const cursorFile = './push-cursor';

/** Replace this with a call to APNs, FCM or your email provider. Pass `id` as its idempotency key, because a crash can repeat one call. */
async function sendPush({ to, text }) {
  console.log(`Push to ${to}: ${text}`);
}

/** @param {import('starling-client').FeedNotification} notification */
function describe({ kind, actor, record }) {
  if (kind === 'RECORD' && record.collection === 'kudos') return `${actor.name} gave you kudos`;
  return kind === 'REPLY' ? `${actor.name} commented on your run` : undefined;
}

/**
 * Runs until the client is closed. Starling has already applied each recipient's blocks, mutes and filters.
 * @param {import('starling-client').ServerClient} client
 */
export async function sendNotifications(client) {
  const after = await readFile(cursorFile, 'utf8').catch(() => undefined);
  for await (const notification of client.notifications({ after })) {
    const text = describe(notification);
    if (text) await sendPush({ id: notification.id, to: notification.externalId, text });
    await writeFile(`${cursorFile}.new`, notification.id);
    await rename(`${cursorFile}.new`, cursorFile);
  }
}
