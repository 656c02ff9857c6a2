import type { FastifyInstance, FastifyReply } from 'fastify';
import type { NetworkServices } from '../../network/model/context.ts';
import type { Routes } from '../../gateway/http/server.ts';
import { serverKeySetting } from '../../network/federation/server/setting.ts';
import { sendRefusal, wantsDocument } from './peer-request.ts';

export const inboxPaths = ['/inbox', '/actor/inbox', '/users/:handle/inbox'];

export const pausedMessage = 'Federation is paused on this site. Try again later.';

/**
 * For a gateway without `--federation`. After status 404, other servers never repeat an activity, and delete their copy of a post. A site that has
 * federated therefore responds with 503 to an activity, and with 403 to a fetch.
 */
export function addPausedInbox(app: FastifyInstance, { systemStreams }: NetworkServices, { admit }: Parameters<Routes>[1]): void {
  const isPaused = async (): Promise<boolean> => Boolean((await serverKeySetting.read(systemStreams.log)).value);
  async function refuseIfPaused(_: unknown, reply: FastifyReply): Promise<unknown> {
    return (await isPaused()) && reply.code(503).send({ error: pausedMessage });
  }
  // Both hooks respond before the body is read, and the first one also before a members-only site asks for credentials.
  for (const path of inboxPaths) app.post(path, { onRequest: [admit, refuseIfPaused], preParsing: sendNotFound }, () => undefined);

  app.addHook('preParsing', (request, reply, _, done) => {
    if (request.method !== 'GET' || !wantsDocument(request)) return done();
    isPaused().then((paused) => (paused ? void sendRefusal(reply, { status: 403, message: pausedMessage }) : done()), done);
  });
}

function sendNotFound(_: unknown, reply: FastifyReply): void {
  void reply.code(404).send({ error: 'This site does not federate.' });
}
