import type { FastifyError, FastifyPluginAsync, FastifyRequest } from 'fastify';
import type { IncomingMessage } from 'node:http';
import { limits } from '../../config/limits.ts';
import { clientSubnet } from '../../gateway/attempts/client-network.ts';
import { readBody } from '../../gateway/http/bodies.ts';
import type { Routes } from '../../gateway/http/server.ts';
import { ActivityRefused } from '../../network/federation/stores/actors/incoming.ts';
import { receiveActivity } from '../../network/federation/inbox/receive.ts';
import type { FederatingServices } from '../../network/federation/server/services.ts';
import { sendRefusal, toPeerRequest, toRefusal, type Refusal } from './peer-request.ts';
import { pausedMessage, inboxPaths } from './paused-inbox.ts';

const bytesMax = limits.federationDocumentBytesMax;

const bodyErrors: Readonly<Record<string, Refusal>> = {
  FST_ERR_CTP_BODY_TOO_LARGE: { status: 413, message: `An activity can have at most ${bytesMax} bytes.` },
  FST_ERR_CTP_INVALID_MEDIA_TYPE: { status: 415, message: 'Send the header "Content-Type: application/activity+json".' },
};

/** All inboxes behave alike: an activity's own addresses determine its audience. */
export function inboxRoutes(services: FederatingServices, { admit, clientInfoOf }: Parameters<Routes>[1]): FastifyPluginAsync {
  const { authenticator } = services.federation;
  const subnetOf = ({ raw }: FastifyRequest): string => clientSubnet(clientInfoOf(raw).address);

  async function refuseEarly(request: FastifyRequest): Promise<void> {
    if (services.membersOnly.isOn) throw new ActivityRefused(503, pausedMessage);
    authenticator.requireAllowance(subnetOf(request));
  }

  return async (app) => {
    // The signature covers the exact bytes.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser('*', (_: FastifyRequest, payload: IncomingMessage) => readBody(payload, bytesMax));

    app.addHook('onResponse', async (_, { statusCode }) => services.metrics.federationInbox.inc({ status: statusCode }));

    app.setErrorHandler((error: FastifyError, request, reply) => {
      const refusal = bodyErrors[error.code] ?? toRefusal(services, error);
      if (error.code in bodyErrors) authenticator.unverified.add(subnetOf(request));
      services.logger.debug({ status: refusal.status, reason: error.message }, 'refused an activity');
      return sendRefusal(reply, refusal);
    });

    for (const path of inboxPaths) {
      app.post<{ Body: Buffer | undefined }>(path, { onRequest: [refuseEarly, admit] }, async (request, reply) => {
        const { raw, body = Buffer.alloc(0) } = request;
        const outcome = await receiveActivity(services, { ...toPeerRequest(services, request, clientInfoOf(raw)), body });
        return reply.code(outcome === 'accepted' ? 202 : 204).send();
      });
    }
  };
}
