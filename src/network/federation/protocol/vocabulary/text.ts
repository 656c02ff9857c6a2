import { limits } from '../../../../config/limits.ts';
import { isRecord } from '../../../../platform/json.ts';
import { combiningMark } from '../../../../text/normalize.ts';
import type { HtmlOptions } from '../../../model/html/html-inline.ts';
import { htmlToText } from '../../../model/html/html-text.ts';
import { listOf, stringOf, uriOf, type Document } from '../document.ts';

const longRunOfMarks = new RegExp(`(${combiningMark}{${limits.remoteCombiningMarksMax}})${combiningMark}+`, 'gu');

/** Makes another server's text storable, and shortens it to `lengthMax` UTF-16 code units. */
export function cleanText(value: unknown, lengthMax: number): string {
  const text = (stringOf(value) ?? '').trim();
  const short = text.length > lengthMax ? `${text.slice(0, lengthMax - 1)}…` : text;
  return short.replaceAll(/[^\P{Cc}\n\t]|\p{Cs}/gu, '').replaceAll(longRunOfMarks, '$1');
}

/** Like `cleanText`, for text that must not affect its surroundings, such as a name. */
export function cleanLine(value: unknown, lengthMax: number): string {
  return cleanText(value, lengthMax)
    .replaceAll(/[\u202A-\u202E\u2066-\u2069]/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
}

/** The parser takes quadratic time in the number of open elements. */
const tagsMax = 5_000;

/** Converts HTML to plain text. Nothing stores or serves another server's markup. */
export function readHtml(value: unknown, lengthMax: number, options: HtmlOptions = {}): string {
  const html = (stringOf(value) ?? '').split('<', tagsMax + 1).join('<');
  return cleanText(htmlToText(html, { qualifyMentions: true, ...options }), lengthMax);
}

/** For a property that some servers send as HTML, and others as plain text. */
export function readTextOrHtml(value: unknown, lengthMax: number): string {
  const text = stringOf(value) ?? '';
  if (!text.includes('<')) return cleanText(decodeEntities(text), lengthMax);
  return isMarkup(text) ? readHtml(text, lengthMax) : cleanText(text, lengthMax);
}

/** What a formatter can produce. */
const pairedTags = /^(?:p|a|span|bdi|b|i|u|s|em|strong|del|ins|mark|small|sup|sub|code|pre|blockquote|div|ul|ol|li|h[1-6])$/;
const singleTags = /^(?:br|hr|img)$/;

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

const namedCharacters: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'", nbsp: '\u00a0' };

/** Undoes HTML escaping in text that may never have been escaped. Unlike a parser, it leaves `this&nothing` alone. */
export function decodeEntities(text: string): string {
  return text.replaceAll(/&(?:([a-z]{2,4})|#(\d{1,6}|x[\da-f]{1,5}));/gi, (found, name?: string, code?: string) =>
    name ? (namedCharacters[name] ?? found) : String.fromCodePoint(Number(`0${code}`)),
  );
}

/** Returns milliseconds since the epoch. A time without a zone is in UTC. */
export function readTime(value: unknown): number | undefined {
  const text = stringOf(value)?.slice(0, 40) ?? '';
  const time = /^\d{4}-\d\d-\d\d/.test(text) ? Date.parse(/T[\d:.]+$/.test(text) ? `${text}Z` : text) : NaN;
  return time >= 0 ? time : undefined;
}

/** The web page of an actor or an object. */
export function readPageUrl(document: Document, uri: string): string {
  const pages = listOf(document['url']).filter((link) => !isRecord(link) || (link['mediaType'] ?? 'text/html') === 'text/html');
  return uriOf(pages) ?? uri;
}
