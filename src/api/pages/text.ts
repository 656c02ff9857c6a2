import type { UserRow } from '../../network/model/rows/user-row.ts';
import { html, type Content, type Html } from '../../platform/html.ts';
import { textPartsWithAddresses } from '../../text/addresses.ts';

export const formatUserName = ({ name, handle }: UserRow): string => (name === handle ? `@${handle}` : `${name} (@${handle})`);

/** A name may have a different text direction than the page and the handle. */
export const isolatedName = ({ name, handle }: UserRow): Html =>
  name === handle ? html`<bdi>@${handle}</bdi>` : html`<bdi>${name}</bdi> <bdi>(@${handle})</bdi>`;

export const isolateMentions = (text: string): Content =>
  textPartsWithAddresses(text, () => true).map((part) => (part.type === 'mention' ? html`<bdi>${part.text}</bdi>` : part.text));

const previewMax = 200;

export function truncateForPreview(text: string): string {
  const plain = text.replaceAll(/\s+/g, ' ').trim();
  return plain.length <= previewMax ? plain : `${plain.slice(0, previewMax).replace(/\s?\S*$/, '')} …`;
}
