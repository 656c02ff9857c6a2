import { getUser } from '../../../network/identity/accounts/service/profile.ts';
import { html } from '../../../platform/html.ts';
import { route } from '../route.ts';
import { orNotFound } from '../transport/errors.ts';
import { readSiteInfo } from './site-info.ts';
import { serverActorName } from '../../../text/handles.ts';
import { activityMediaType } from '../../../network/federation/protocol/document.ts';
import { serverActorUri } from '../../../network/federation/protocol/local-uris.ts';
import { isSiteFederating } from '../../../network/instance/members-only/federating.ts';
import { isLocalOnly } from '../../../network/identity/privacy/reach.ts';
import { findSuspendedUser, idOfKey } from '../../../network/federation/server/local-users.ts';
import { keyOf } from '../../../network/model/rows/user-row.ts';
import { findAddressOwner, readAddressedAccount, type AddressedAccount } from '../../../network/federation/server/address-names.ts';
import type { Context } from '../../../network/model/context.ts';
import { accountUri } from '../entities/account.ts';
import { getUserByKey } from '../../../network/identity/handles/service/by-key.ts';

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
    const requested = orNotFound(parseResource(params.required('resource'), root));
    const federates = isSiteFederating(context.services);
    const send = (name: string, aliases: string[], links: object[]) =>
      reply.type('application/jrd+json; charset=utf-8').send({ subject: `acct:${name}@${new URL(root).host}`, aliases, links });
    if (federates && requested.name === serverActorName)
      return send(serverActorName, [serverActorUri(root)], [actorLink(serverActorUri(root))]);

    const account = orNotFound(await findAccount(context, requested));
    const { id, handle, addressName } = account;
    // Mastodon removes an account only after this status.
    if (account.isDeleted && federates) return reply.code(410).send({ error: 'This account was deleted.' });
    orNotFound((await getUser(context, { handle: id })) ?? (federates ? await findSuspendedUser(context.services, keyOf(account)) : null));
    const [page, actor] = [`${root}/@${handle}`, accountUri(context, account)];
    const actorLinks =
      federates && !(await isLocalOnly(context.services, id))
        ? [actorLink(actor), { rel: 'http://ostatus.org/schema/1.0/subscribe', template: `${root}/search?q={uri}` }]
        : [];
    return send(
      addressName,
      [page, actor],
      [{ rel: 'http://webfinger.net/rel/profile-page', type: 'text/html', href: page }, ...actorLinks],
    );
  }),
];

const actorLink = (href: string): object => ({ rel: 'self', type: activityMediaType, href });

/** The `NAME` of `acct:NAME@HOST`, or of a URL that ends in `/@NAME` or `/users/NAME`. */
interface Resource {
  readonly name: string;
  readonly isKey?: boolean;
}

function parseResource(resource: string, root: string): Resource | undefined {
  if (resource === serverActorUri(root)) return { name: serverActorName };
  if (resource.startsWith(root)) {
    const [, prefix, name] = /^\/(@|users\/)([\w.-]+)$/.exec(resource.slice(root.length)) ?? [];
    return name === undefined ? undefined : { name, isKey: prefix !== '@' };
  }
  const [, name, host] = /^(?:acct:)?@?([\w.-]+)@(.+)$/.exec(resource.toLowerCase()) ?? [];
  return host === new URL(root).host ? { name: name! } : undefined;
}

/** A profile's URL counts as an address here, because other servers may have stored it for the name's earlier holder. */
async function findAccount(context: Context, { name, isKey }: Resource): Promise<AddressedAccount | undefined> {
  const { services } = context;
  if (!isKey) return findAddressOwner(context, name);
  const id = isSiteFederating(services) ? idOfKey(services, name) : (await getUserByKey(context, name))?.id;
  return id && readAddressedAccount(services, id);
}
