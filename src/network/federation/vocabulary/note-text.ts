import { limits } from '../../../config/limits.ts';
import { normalizeAddress } from '../../../text/addresses.ts';
import { extractEntities, parseHashtag } from '../../../text/entities.ts';
import type { HtmlOptions } from '../../model/html-text.ts';
import { documentOf, documentsOf, hasType, stringOf, uriOf, type Document } from '../protocol/document.ts';
import { cleanLine, readHtml } from './text.ts';

const titleLengthMax = 300;
const excerptLengthMax = 500;
const hashtagsMax = 20;

/** Other types, such as articles and videos, are shown as a title, an excerpt and a link. */
export const isShortPost = (document: Document): boolean => hasType(document, 'Note', 'Question', 'ChatMessage');

export const tagsOf = (document: Document, type: string): Document[] => documentsOf(document['tag']).filter((tag) => hasType(tag, type));

/** The plain text of a post. `links` are appended unless the text has them already. */
export function readNoteText(document: Document, origin: string, links: readonly string[]): string {
  const content = document['content'] ?? Object.values(documentOf(document['contentMap']) ?? {});
  const options = { rewriteMention: mentionRewriter(document, origin) };
  const body = isShortPost(document)
    ? readHtml(content, limits.remotePostLengthMax, options)
    : joinParagraphs(cleanLine(document['name'], titleLengthMax), readHtml(document['summary'] || content, excerptLengthMax, options));
  return joinParagraphs(body, [...new Set(links)].filter((link) => !body.includes(link)).join('\n'), missingHashtags(document, body));
}

export const joinParagraphs = (...paragraphs: readonly string[]): string => paragraphs.filter((each) => each !== '').join('\n\n');

/** A mention's label usually has no domain, and its link may lead to the actor or to the profile page. */
function mentionRewriter(document: Document, origin: string): NonNullable<HtmlOptions['rewriteMention']> {
  const mentions = tagsOf(document, 'Mention')
    .slice(0, limits.remoteMentionsMax)
    .map(({ href, name }) => ({ uri: uriOf(href), address: normalizeAddress(stringOf(name) ?? '') }));
  return (label, url) => {
    if (url.origin === origin) return /^\/(?:@|users\/)\w+$/.exec(url.pathname)?.[0].replace(/^\/(?:@|users\/)/, '@');
    const prefix = `${label.split('@')[1]!.toLowerCase()}@`;
    const tag = mentions.find(({ uri, address }) => uri?.startsWith(`${url.origin}/`) && address?.startsWith(prefix));
    return tag && `@${tag.address}`;
  };
}

/** Hashtags are derived from the text, but some servers list them only as tags. */
function missingHashtags(document: Document, text: string): string {
  const listed = tagsOf(document, 'Hashtag')
    .slice(0, hashtagsMax)
    .flatMap(({ name }) => parseHashtag(stringOf(name) ?? '') ?? []);
  const present = new Set(listed.length > 0 ? extractEntities(text).hashtags.map(({ key }) => key) : []);
  return listed.flatMap(({ key, name }) => (present.has(key) ? [] : `#${name}`)).join(' ');
}
