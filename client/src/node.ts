// The entry point for Node.js. Its global WebSocket cannot terminate a dead connection.
import { WebSocket } from 'ws';
import { createClientFactory } from './client.ts';
import type { CreateClient } from './types.ts';

export { StarlingError } from './error.ts';

export const createClient: CreateClient = createClientFactory((url, protocol) => new WebSocket(url, protocol));
