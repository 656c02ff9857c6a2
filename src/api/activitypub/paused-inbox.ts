import type { FastifyInstance, FastifyReply } from 'fastify';
import type { NetworkServices } from '../../network/model/context.ts';
import type { Routes } from '../../gateway/http/server.ts';
import { serverKeySetting } from '../../network/federation/server/setting.ts';

export const inboxPaths = ['/inbox', '/actor/inbox', '/users/:handle/inbox'];

export const pausedMessage = 'Federation is paused on this site. Try again later.';

/** For a gateway without `--federation`. Other servers never repeat an activity after status 404, so a site that has federated responds with 503. */
export function addPausedInbox(app: FastifyInstance, { systemStreams }: NetworkServices, { admit }: Parameters<Routes>[1]): void {
  async function refuse(_: unknown, reply: FastifyReply): Promise<FastifyReply> {
    if ((await serverKeySetting.read(systemStreams.log)).value) return reply.code(503).send({ error: pausedMessage });
    return reply.code(404).send({ error: 'This site does not federate.' });
  }
  // The hook responds before the body is read.
  for (const path of inboxPaths) app.post(path, { onRequest: [admit, refuse] }, () => undefined);
}
