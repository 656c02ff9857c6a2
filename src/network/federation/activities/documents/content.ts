import { extractEntities } from '../../../../text/entities.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { textToHtml } from '../../../model/html/text-html.ts';
import { remoteAddressOf, type UserRow } from '../../../model/rows/user-row.ts';
import { hostOf, type Document } from '../../protocol/document.ts';
import { uriOfUser } from '../../server/local-users.ts';
import type { FederatingServices } from '../../server/services.ts';
import { writeAudience, type Audience } from '../../protocol/vocabulary/audience.ts';
import { writeSummary } from '../../protocol/vocabulary/content-warning.ts';
import { writeAttachment } from './attachments.ts';
import { federatedProfileUrl, findAddressName } from '../../server/address-names.ts';

export interface Content extends Pick<PostRow, 'text' | 'contentWarning' | 'sensitive' | 'media' | 'resolvedNames'> {
  readonly author: UserRow;
  readonly audience: Audience;
  /** Each gets a Mention tag, without which other servers notify nobody. */
  readonly addressees: readonly UserRow[];
}

/** The properties that posts and direct messages share. */
export async function writeContent(services: FederatingServices, content: Content): Promise<Document & { readonly content: string }> {
  const { origin } = services.federation;
  const { text, audience, addressees, resolvedNames, media = [] } = content;
  const author = uriOfUser(origin, content.author);
  const isRestricted = audience === 'followers' || audience === 'direct';
  const names = new Map(await Promise.all(addressees.map(async (user) => [user, await findAddressName(services, user)] as const)));
  const nameOf = (user: UserRow): string => (user.remote ? `@${remoteAddressOf(user)}` : `@${names.get(user)}@${hostOf(origin)}`);
  // Misskey finds the user by the label of the link.
  const linkTo = (user: UserRow) => ({ name: names.get(user)!, url: federatedProfileUrl(origin, user) });
  return {
    type: 'Note',
    attributedTo: author,
    ...writeAudience(
      audience,
      author,
      addressees.map((user) => uriOfUser(origin, user)),
    ),
    summary: content.contentWarning ? writeSummary(content.contentWarning) : undefined,
    sensitive: content.sensitive,
    content: textToHtml(text, origin, { users: addressees, resolvedNames, linkTo }),
    attachment: await Promise.all(media.map((image) => writeAttachment(services, image, isRestricted))),
    tag: [
      ...addressees.map((user) => ({ type: 'Mention', href: uriOfUser(origin, user), name: nameOf(user) })),
      ...extractEntities(text).hashtags.map(({ name }) => ({
        type: 'Hashtag',
        href: `${origin}/tags/${encodeURIComponent(name)}`,
        name: `#${name}`,
      })),
    ],
  };
}

/** Wraps an object in an activity with the same audience. */
export function wrap(type: 'Create' | 'Update', object: Document): Document {
  const { id, attributedTo: actor, to, cc, published } = object;
  return { type, actor, to, cc, object, ...(type === 'Create' && { id: `${String(id)}/activity`, published }) };
}
