import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { UserId } from '../../events/ids.ts';
import type { Routes } from '../../gateway/http/server.ts';
import { writeServerActor } from '../../network/federation/activities/documents/actor.ts';
import { wrap } from '../../network/federation/activities/documents/content.ts';
import { withContext } from '../../network/federation/protocol/vocabulary/context.ts';
import {
  collectionNames,
  getCollection,
  getFetchedActor,
  getObject,
  getPostByNumber,
  getActorByHandle,
  type Served,
} from '../../network/federation/activities/documents/service.ts';
import { ActivityRefused } from '../../network/federation/stores/actors/incoming.ts';
import { activityMediaType, hostOf } from '../../network/federation/protocol/document.ts';
import { serverActorUri } from '../../network/federation/protocol/local-uris.ts';
import type { FederatingServices } from '../../network/federation/server/services.ts';
import type { MaybePromise } from '../../platform/maybe-promise.ts';
import { sendRefusal, toPeerRequest, toRefusal, wantsDocument, type Refusal } from './peer-request.ts';
import { getQuoteAuthorization } from '../../network/federation/activities/documents/quote.ts';
import { getReplies } from '../../network/federation/activities/documents/replies.ts';
import type { PeerRequest } from '../../network/federation/inbox/authenticator.ts';
import { getFollowersOn } from '../../network/federation/activities/agreement/follower-list.ts';
import { noteFetchedPosts } from '../../network/federation/inbox/fetching-servers.ts';
import { getReplyApproval } from '../../network/federation/activities/documents/reply-policy.ts';

type Params = Readonly<Record<string, string>>;
type Serve = (services: FederatingServices, params: Params, reader: UserId | null, request: PeerRequest) => MaybePromise<Served>;

const userAgentOf = ({ headers }: PeerRequest): string | undefined => headers['user-agent']?.toString();

const serveFollowers: Serve = async (services, { handle: key, page = '1' }, _, request) => {
  const inbox = await services.federation.authenticator.identifyServer(services, request);
  return getFollowersOn(services, key!, hostOf(inbox), Number(page));
};

const refusals: Readonly<Record<'hidden' | 'held', Refusal>> = {
  hidden: { status: 403, message: 'This is not available at the moment, but has not been deleted.' },
  held: { status: 503, message: 'This post is available once your server has accepted the end of a follow of its author.' },
};

/** These routes exist without federation, and serve browsers. The `Accept` header selects the document instead. */
const sharedRoutes: Readonly<Record<string, Serve>> = {
  '/users/:handle': (services, { handle: key }, _, request) => getFetchedActor(services, key!, userAgentOf(request)),
  '/@:handle': (services, { handle }, _, request) => getActorByHandle(services, handle!, userAgentOf(request)),
  '/objects/:id': (services, { id }, reader) => getObject(services, id!, reader),
  '/@:handle/:number': (services, { number }, reader) => getPostByNumber(services, number!, reader),
};

const ownRoutes: Readonly<Record<string, Serve>> = {
  '/quote-authorizations/:id': (services, { id }) => getQuoteAuthorization(services, id!),
  '/reply-approvals/:id': (services, { id }) => getReplyApproval(services, id!),
  '/actor': writeServerActor,
  '/users/:handle/followers_synchronization': serveFollowers,
  '/users/:handle/followers_synchronization/:page': serveFollowers,
  '/actor/outbox': ({ federation }) => ({
    id: `${serverActorUri(federation.origin)}/outbox`,
    type: 'OrderedCollection',
    totalItems: 0,
    orderedItems: [],
  }),
  '/objects/:id/replies': (services, { id }, reader) => getReplies(services, id!, reader),
  '/objects/:id/replies/:page': (services, { id, page }, reader) => getReplies(services, id!, reader, page),
  async '/objects/:id/activity'(services, { id }, reader) {
    const served = await getObject(services, id!, reader);
    return typeof served === 'object' ? wrap('Create', served) : served;
  },
  ...Object.fromEntries(
    collectionNames.map((name): [string, Serve] => [
      `/users/:handle/${name}`,
      (services, { handle: key }, reader) => getCollection(services, key!, name, reader),
    ]),
  ),
};

/** Call this before the shared routes are added. */
export function addDocumentRoutes(
  app: FastifyInstance,
  services: FederatingServices,
  { admit, clientInfoOf }: Parameters<Routes>[1],
): void {
  async function respond(serve: Serve, request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
    try {
      if (services.membersOnly.isOn) throw new ActivityRefused(403, 'This site is members-only, and does not federate.');
      const peerRequest = toPeerRequest(services, request, clientInfoOf(request.raw));
      const reader = await services.federation.authenticator.identifyReader(services, peerRequest);
      const served = await serve(services, request.params as Params, reader, peerRequest);
      if (served === undefined) return await sendRefusal(reply, { status: 404, message: 'Not found.' });
      if (served === 'hidden' || served === 'held') return await sendRefusal(reply, refusals[served]);
      if (served !== 'gone') await noteFetchedPosts(services, peerRequest, served);
      const document = served === 'gone' ? { id: services.federation.origin + request.url, type: 'Tombstone' } : served;
      return await reply
        .code(served === 'gone' ? 410 : 200)
        .header('cache-control', 'private, no-store')
        .type(activityMediaType)
        .send(Buffer.from(JSON.stringify(withContext(document))));
    } catch (error) {
      return sendRefusal(reply, toRefusal(services, error));
    }
  }

  for (const [path, serve] of Object.entries(ownRoutes))
    app.get(path, { onRequest: admit }, (request, reply) => respond(serve, request, reply));

  app.addHook('onRoute', (route) => {
    const [serve, servePage] = [sharedRoutes[route.url], route.handler];
    if (serve === undefined) return;
    // Some servers probe a link before they fetch it.
    if (route.exposeHeadRoute === false) route.method = ['GET', 'HEAD'];
    route.handler = function (request, reply) {
      return wantsDocument(request) ? respond(serve, request, reply) : servePage.call(this, request, reply);
    };
    route.onSend = [
      ...[route.onSend ?? []].flat(),
      async (_, reply) => void reply.header('vary', [reply.getHeader('vary') ?? [], 'Accept'].flat().join(', ')),
    ];
  });
}
