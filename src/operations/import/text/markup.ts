import { textOfHtml } from '../../../network/reporting/trackers/sources/html-text.ts';

// Twitter gives "&" as "&amp;", also in tables that others have made of its posts. Mastodon gives a post as paragraphs of HTML.

const signs: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'", '#39': "'", '#x27': "'" };
const entity = /&(amp|lt|gt|quot|apos|#39|#x27);/g;
const bare = /[<>]|&(?!(?:amp|lt|gt|quot|apos|#39|#x27);)/;
const paragraphs = /^<p[\s>][^]*<\/p>$/;

/** Is each "&", "<" and ">" of these texts written as an entity? Then the texts are meant without. One that is not says that people typed them. */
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

export function unescaped(text: string): string {
  return text.replace(entity, (_, name: string) => signs[name]!);
}

/** The text of a post that is a piece of HTML; any other as it is. */
export function withoutParagraphs(text: string): string {
  return paragraphs.test(text) ? textOfHtml(text, { qualifyMentions: true }) : text;
}
