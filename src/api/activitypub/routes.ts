import type { FastifyInstance } from 'fastify';
import type { Routes } from '../../gateway/http/server.ts';
import type { FederatingServices } from '../../network/federation/server/services.ts';
import { inboxRoutes } from './inbox.ts';
import { addDocumentRoutes } from './documents.ts';

export async function addActivityPubRoutes(
  app: FastifyInstance,
  services: FederatingServices,
  gateway: Parameters<Routes>[1],
): Promise<void> {
  addDocumentRoutes(app, services, gateway);
  await app.register(inboxRoutes(services, gateway));
}
