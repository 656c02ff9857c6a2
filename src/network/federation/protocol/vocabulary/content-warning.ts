import { limits } from '../../../../config/limits.ts';
import { isVisible } from '../../../../text/visible-text.ts';
import { documentOf, stringOf, type Document } from '../document.ts';
import { cleanText, decodeEntities, readHtml } from './text.ts';

// `summary` should be HTML, as on GoToSocial, but Mastodon sends and shows it as plain text. Nothing in a document says which one it is.

const wordJoiner = '\u2060';
/** What a formatter can produce. */
const pairedTags = /^(?:p|a|span|bdi|b|i|u|s|em|strong|del|ins|mark|small|sup|sub|code|pre|blockquote|div|ul|ol|li|h[1-6])$/;
const singleTags = /^(?:br|hr|img)$/;
/** Markup can be much longer than its text. */
const summaryLengthMax = 20_000;

/** The text of `summary`. It is empty only if the property is absent or blank. */
export function readSummary(document: Document): string {
  const stated = stringOf(document['summary']) || stringOf(Object.values(documentOf(document['summaryMap']) ?? {}));
  const summary = (stated ?? '').trim().slice(0, summaryLengthMax);
  if (summary === '') return '';
  const text = !summary.includes('<') ? decodeEntities(summary) : isMarkup(summary) ? readHtml(summary, summaryLengthMax) : summary;
  const versions = [text.replaceAll(/(?<=[<&])\u2060/g, ''), summary].map((each) => cleanText(each, limits.postGraphemesMax));
  return versions.find(isVisible) ?? '…';
}

/** In HTML, every "<" starts a known tag, and every element is closed. */
function isMarkup(text: string): boolean {
  let open = 0;
  for (const part of text.toLowerCase().split('<').slice(1)) {
    const [, slash, name = ''] = /^(\/?)([a-z]+\d?)(?:\s[^>]*|\/)?>/.exec(part) ?? [];
    if (pairedTags.test(name)) open += slash ? -1 : 1;
    else if (!singleTags.test(name)) return false;
  }
  return open === 0;
}

/**
 * Returns text that looks the same as plain text and as HTML. Mastodon would show an escaped character as `&lt;`, so an invisible character
 * interrupts whatever would be a tag or a character reference.
 */
export function writeSummary(warning: string): string {
  return warning
    .replaceAll(/<(?=[a-z/!?])/gi, `<${wordJoiner}`)
    .replaceAll(/&#?\w+;?/g, (found) => (readHtml(found, found.length) === found ? found : `&${wordJoiner}${found.slice(1)}`));
}
