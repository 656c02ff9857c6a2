import { limits } from '../../../../config/limits.ts';
import { isVisible } from '../../../../text/visible-text.ts';
import { documentOf, stringOf, type Document } from '../document.ts';
import { cleanText, readHtml, readTextOrHtml } from './text.ts';

// `summary` should be HTML, as on GoToSocial, but Mastodon sends and shows it as plain text. Nothing in a document says which one it is.

const wordJoiner = '\u2060';
/** Markup can be much longer than its text. */
const summaryLengthMax = 20_000;

/** The text of `summary`. It is empty only if the property is absent or blank. */
export function readSummary(document: Document): string {
  const stated = stringOf(document['summary']) || stringOf(Object.values(documentOf(document['summaryMap']) ?? {}));
  const summary = (stated ?? '').trim().slice(0, summaryLengthMax);
  if (summary === '') return '';
  const text = readTextOrHtml(summary, summaryLengthMax);
  const versions = [text.replaceAll(/(?<=[<&])\u2060/g, ''), summary].map((each) => cleanText(each, limits.postGraphemesMax));
  return versions.find(isVisible) ?? '…';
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
