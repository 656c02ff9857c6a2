import type { FastifyInstance, FastifyReply } from 'fastify';
import type { NetworkServices } from '../../network/model/context.ts';
import type { Routes } from '../../gateway/http/server.ts';
import { serverKeySetting } from '../../network/federation/server/setting.ts';

export const inboxPaths = ['/inbox', '/actor/inbox', '/users/:handle/inbox'];

export const pausedMessage = 'Federation is paused on this site. Try again later.';

/** For a gateway without `--federation`. Other servers never repeat an activity after status 404, so a site that has federated responds with 503. */
export function addPausedInbox(app: FastifyInstance, { systemStreams }: NetworkServices, { admit }: Parameters<Routes>[1]): void {
  async function refuseIfPaused(_: unknown, reply: FastifyReply): Promise<unknown> {
    return (await serverKeySetting.read(systemStreams.log)).value && reply.code(503).send({ error: pausedMessage });
  }
  // Both hooks respond before the body is read, and the first one also before a members-only site asks for credentials.
  for (const path of inboxPaths) app.post(path, { onRequest: [admit, refuseIfPaused], preParsing: sendNotFound }, () => undefined);
}

function sendNotFound(_: unknown, reply: FastifyReply): void {
  void reply.code(404).send({ error: 'This site does not federate.' });
}
