import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import express from 'express';
import { startStarling } from 'starling';
import { createClient } from 'starling-client';
import { apiRoutes } from './api.js';
import { migrate } from './migration.js';
import { sendNotifications } from './push.js';
import { webhookRoutes } from './webhook.js';

// Only this process needs these secrets, so they can be new on every start. If Starling runs separately, configure both sides with them.
const serverKey = randomBytes(32).toString('hex');
const webhookSecret = `whsec_${randomBytes(32).toString('base64')}`;

const app = express();
const server = app.listen(Number(process.env.PORT ?? 3000), '127.0.0.1');
await once(server, 'listening');
const { port } = server.address();

const starling = await startStarling({
  data: './data',
  backendOnly: true,
  serverKeys: [serverKey],
  // A deployment has rate limits, so develop with them too. They apply to user tokens, but not to the server key.
  rates: 'on',
  origins: [`http://localhost:${port}`, `http://127.0.0.1:${port}`],
  extension: new URL('extension.js', import.meta.url),
  webhookUrl: `http://127.0.0.1:${port}/webhook`,
  webhookSecret,
  webhookTypes: ['post.created'],
});
const client = createClient({ url: starling.url, serverKey });
await client.request('mutation { setPostLength(length: 2000) { userErrors { message } } }');
await migrate(client);
const pushFailed = sendNotifications(client).catch((error) => error);

app.use('/api', apiRoutes(client, starling.url));
app.use('/webhook', webhookRoutes(client, webhookSecret));
app.use('/starling-client', express.static(fileURLToPath(new URL('.', import.meta.resolve('starling-client')))));
app.use(express.static(fileURLToPath(new URL('public', import.meta.url))));

const interrupted = new Promise((resolve) => process.on('SIGINT', resolve).on('SIGTERM', resolve));
console.log(`The running app is at http://localhost:${port}`);

const reason = await Promise.race([interrupted, starling.failed, pushFailed]);
await starling.stop();
client.close();
server.close();
server.closeAllConnections();
if (reason instanceof Error) throw reason;
