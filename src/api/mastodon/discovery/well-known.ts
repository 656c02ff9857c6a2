import { getUser } from '../../../network/identity/accounts/service/profile.ts';
import { html } from '../../../platform/html.ts';
import { route } from '../route.ts';
import { orNotFound } from '../transport/errors.ts';
import { readSiteInfo } from './site-info.ts';
import { serverActorName } from '../../../text/handles.ts';
import { activityMediaType } from '../../../network/federation/protocol/document.ts';
import { actorUri, serverActorUri } from '../../../network/federation/protocol/local-uris.ts';
import { isSiteFederating } from '../../../network/instance/members-only/federating.ts';
import { isLocalOnly } from '../../../network/identity/privacy/reach.ts';
import { findSuspendedUser, wasDeletedUser } from '../../../network/federation/server/local-users.ts';

/** Server and account discovery: NodeInfo, host-meta and WebFinger. */
export const wellKnownRoutes = [
  route('GET /health', null, ({ reply }) => reply.type('text/plain; charset=utf-8').send('OK')),

  route('GET /.well-known/nodeinfo', null, ({ context }) => ({
    links: [{ rel: 'http://nodeinfo.diaspora.software/ns/schema/2.0', href: `${context.clientInfo.publicUrl}/nodeinfo/2.0` }],
  })),

  route('GET /nodeinfo/2.0', null, async ({ context }) => {
    const { about, counts, isOpen, version } = await readSiteInfo(context);
    return {
      version: '2.0',
      software: { name: 'starling', version },
      protocols: isSiteFederating(context.services) ? ['activitypub'] : [],
      services: { inbound: [], outbound: [] },
      usage: { users: { total: counts.users, activeMonth: counts.activeUsers }, localPosts: counts.posts },
      openRegistrations: isOpen,
      // megalodon rejects unknown software unless `upstream` names an API that it supports.
      metadata: { nodeName: about.name, nodeDescription: about.description, upstream: { name: 'mastodon' } },
    };
  }),

  route('GET /.well-known/host-meta', null, ({ context, reply }) => {
    const link = `<Link rel="lrdd" template="${html`${context.clientInfo.publicUrl}`.markup}/.well-known/webfinger?resource={uri}"/>`;
    return reply
      .type('application/xrd+xml; charset=utf-8')
      .send(`<?xml version="1.0" encoding="UTF-8"?>\n<XRD xmlns="http://docs.oasis-open.org/ns/xri/xrd-1.0">${link}</XRD>\n`);
  }),

  route('GET /.well-known/webfinger', null, async ({ context, params, reply }) => {
    const root = context.clientInfo.publicUrl;
    const requested = parseResourceHandle(params.required('resource'), root) ?? '';
    const federates = isSiteFederating(context.services);
    const send = (name: string, aliases: string[], links: object[]) =>
      reply.type('application/jrd+json; charset=utf-8').send({ subject: `acct:${name}@${new URL(root).host}`, aliases, links });
    if (federates && requested === serverActorName) return send(requested, [serverActorUri(root)], [actorLink(serverActorUri(root))]);

    const user =
      (await getUser(context, { handle: requested })) ?? (federates ? await findSuspendedUser(context.services, requested) : undefined);
    // Mastodon removes an account only after this status.
    if (!user && federates && (await wasDeletedUser(context.services, requested)))
      return reply.code(410).send({ error: 'This account was deleted.' });
    const { id, handle } = orNotFound(user);
    const [page, actor] = [`${root}/@${handle}`, actorUri(root, handle)];
    const actorLinks =
      federates && !(await isLocalOnly(context.services, id))
        ? [actorLink(actor), { rel: 'http://ostatus.org/schema/1.0/subscribe', template: `${root}/search?q={uri}` }]
        : [];
    return send(handle, [page, actor], [{ rel: 'http://webfinger.net/rel/profile-page', type: 'text/html', href: page }, ...actorLinks]);
  }),
];

const actorLink = (href: string): object => ({ rel: 'self', type: activityMediaType, href });

/** Extracts the handle from `acct:ada@HOST` or a profile URL. */
function parseResourceHandle(resource: string, root: string): string | undefined {
  if (resource === serverActorUri(root)) return serverActorName;
  if (resource.startsWith(root)) return /^\/(?:@|users\/)(\w+)$/.exec(resource.slice(root.length))?.[1];
  const [, name, host] = /^(?:acct:)?@?([\w.]+)@(.+)$/.exec(resource.toLowerCase()) ?? [];
  return host === new URL(root).host ? name : undefined;
}
