import { getUser } from '../../../network/identity/accounts/service/profile.ts';
import { html } from '../../../platform/html.ts';
import { route } from '../route.ts';
import { found } from '../transport/refusal.ts';
import { readSiteInfo } from './site-info.ts';

/** How programs find out what runs here, and who lives here. Nothing points to ActivityPub: Starling does not federate. */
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
      protocols: [],
      services: { inbound: [], outbound: [] },
      usage: { users: { total: counts.users, activeMonth: counts.activeUsers }, localPosts: counts.posts },
      openRegistrations: isOpen,
      // megalodon refuses software that it does not know, unless `upstream` names an API that it does.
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
    const asked = nameIn(params.required('resource'), root) ?? '';
    const { handle } = found(await getUser(context, { handle: asked }));
    return reply.type('application/jrd+json; charset=utf-8').send({
      subject: `acct:${handle}@${new URL(root).host}`,
      aliases: [`${root}/@${handle}`, `${root}/users/${handle}`],
      links: [{ rel: 'http://webfinger.net/rel/profile-page', type: 'text/html', href: `${root}/@${handle}` }],
    });
  }),
];

/** Of `acct:ada@HOST`, or of one of its aliases. */
function nameIn(resource: string, root: string): string | undefined {
  if (resource.startsWith(root)) return /^\/(?:@|users\/)(\w+)$/.exec(resource.slice(root.length))?.[1];
  const [, name, host] = /^(?:acct:)?@?(\w+)@(.+)$/.exec(resource.toLowerCase()) ?? [];
  return host === new URL(root).host ? name : undefined;
}
