import type { UserRow } from '../../network/model/rows/user-row.ts';
import { html, type Content, type Html } from '../../platform/html.ts';
import { textPartsWithAddresses } from '../../text/addresses.ts';
import { shownParts } from '../../network/model/html/mentions.ts';
import type { ResolvedName } from '../../network/model/values/resolved-names.ts';

export const formatUserName = ({ name, handle }: UserRow): string => (name === handle ? `@${handle}` : `${name} (@${handle})`);

/** A name may have a different text direction than the page and the handle. */
export const isolatedName = ({ name, handle }: UserRow): Html =>
  name === handle ? html`<bdi>@${handle}</bdi>` : html`<bdi>${name}</bdi> <bdi>(@${handle})</bdi>`;

export const isolateMentions = (text: string): Content =>
  textPartsWithAddresses(text, () => true).map((part) => (part.type === 'mention' ? html`<bdi>${part.text}</bdi>` : part.text));

/** Like `isolateMentions`, but each mention of one of `users` is a link with their current handle. */
export function linkMentions(text: string, users: readonly UserRow[], resolvedNames: readonly ResolvedName[] | undefined): Content {
  if (users.length === 0) return isolateMentions(text);
  return shownParts(text, users, resolvedNames).map((part) =>
    part.user ? html`<a href="./@${part.user.handle}"><bdi>${part.text}</bdi></a>` : isolateMentions(part.text),
  );
}

const previewMax = 200;

export function truncateForPreview(text: string): string {
  const plain = text.replaceAll(/\s+/g, ' ').trim();
  return plain.length <= previewMax ? plain : `${plain.slice(0, previewMax).replace(/\s?\S*$/, '')} …`;
}
