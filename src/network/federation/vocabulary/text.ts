import { isRecord } from '../../../platform/json.ts';
import { htmlToText, type HtmlOptions } from '../../model/html-text.ts';
import { listOf, stringOf, uriOf, type Document } from '../protocol/document.ts';

/** Makes another server's text storable, and shortens it to `lengthMax` UTF-16 code units. */
export function cleanText(value: unknown, lengthMax: number): string {
  const text = (stringOf(value) ?? '').trim();
  const short = text.length > lengthMax ? `${text.slice(0, lengthMax - 1)}…` : text;
  return short.replaceAll(/[^\P{Cc}\n\t]|\p{Cs}/gu, '');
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
