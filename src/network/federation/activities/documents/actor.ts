import { toIsoTime } from '../../../../platform/iso-time.ts';
import { findPrivacySettings } from '../../../identity/privacy/queries.ts';
import { lineToHtml, textToHtml } from '../../../model/html/text-html.ts';
import { keyOf, type UserRow } from '../../../model/rows/user-row.ts';
import type { Document } from '../../protocol/document.ts';
import { actorUri, keyUri, serverActorUri } from '../../protocol/local-uris.ts';
import { contextFor, type FederatingServices, type Federation } from '../../server/services.ts';
import { writeAttachment } from './attachments.ts';
import { findAliases } from '../moves/queries.ts';
import { serverActorName } from '../../../../text/handles.ts';
import { federatedProfileUrl, findAddressName } from '../../server/address-names.ts';

export function writeEndpoints({ origin, publicKeyPem }: Federation, id: string): Document {
  return {
    id,
    inbox: `${id}/inbox`,
    outbox: `${id}/outbox`,
    endpoints: { sharedInbox: `${origin}/inbox` },
    publicKey: { id: keyUri(id), owner: id, publicKeyPem },
  };
}

export function writeServerActor({ federation }: FederatingServices): Document {
  const { origin } = federation;
  return {
    ...writeEndpoints(federation, serverActorUri(origin)),
    type: 'Application',
    preferredUsername: serverActorName,
    url: `${origin}/about`,
    manuallyApprovesFollowers: true,
  };
}

export async function writeActor(services: FederatingServices, user: UserRow): Promise<Document> {
  const { origin } = services.federation;
  const id = actorUri(origin, keyOf(user));
  const [addressName, locked, privacy, aliases, target, icon, image] = await Promise.all([
    findAddressName(services, user),
    contextFor(services, null).loaders.relations.flag(user.id, 'locked'),
    findPrivacySettings(services.database, user.id),
    findAliases(services.database, user.id),
    user.movedTo && contextFor(services, null).loaders.users.load(user.movedTo),
    user.avatar ? writeAttachment(services, user.avatar) : undefined,
    user.header ? writeAttachment(services, user.header) : undefined,
  ]);
  return {
    ...writeEndpoints(services.federation, id),
    type: user.bot ? 'Service' : 'Person',
    preferredUsername: addressName,
    name: user.name,
    summary: textToHtml(user.bio, origin),
    url: federatedProfileUrl(origin, user),
    published: toIsoTime(user.createdAt),
    followers: `${id}/followers`,
    following: `${id}/following`,
    featured: `${id}/featured`,
    manuallyApprovesFollowers: locked,
    discoverable: !privacy.notSuggested,
    indexable: privacy.indexable,
    ...(aliases.length > 0 && { alsoKnownAs: aliases.map(({ uri }) => uri) }),
    movedTo: target?.remote?.uri,
    attachment: (user.fields ?? []).map(({ name, value }) => ({ type: 'PropertyValue', name, value: lineToHtml(value, origin) })),
    icon,
    image,
  };
}
