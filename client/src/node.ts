// The entry point for Node.js. Version 20 has no global WebSocket, and that of later versions cannot terminate a dead connection.
import { WebSocket } from 'ws';
import { createClientFactory } from './client.ts';
import type { CreateClient } from './types.ts';

export { StarlingError } from './error.ts';

export const createClient: CreateClient = createClientFactory((url, protocol) => new WebSocket(url, protocol));
