import { htmlToText } from '../../network/model/html/html-text.ts';

// Twitter escapes "&" as "&amp;", and tables derived from its data do too. Mastodon provides posts as HTML paragraphs.

const characters: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", '#39': "'", '#x27': "'" };
const entity = /&(amp|lt|gt|quot|apos|#39|#x27);/g;
const bare = /[<>]|&(?!(?:amp|lt|gt|quot|apos|#39|#x27);)/;
const paragraphs = /^<p[\s>][^]*<\/p>$/;

/** Returns true if every "&", "<" and ">" in the texts is escaped. A single unescaped one means that the entities were typed literally. */
export async function areEscaped(batches: AsyncIterable<readonly string[]>): Promise<boolean> {
  let found = false;
  for await (const texts of batches) {
    for (const text of texts) {
      if (!/[&<>]/.test(text) || paragraphs.test(text)) continue;
      if (bare.test(text)) return false;
      found = true;
    }
  }
  return found;
}

export function unescapeHtml(text: string): string {
  return text.replace(entity, (_, name: string) => characters[name]!);
}

/** Converts a post made of HTML paragraphs to plain text. Other posts are returned unchanged. */
export function paragraphsToText(text: string): string {
  return paragraphs.test(text) ? htmlToText(text, { qualifyMentions: true }) : text;
}
