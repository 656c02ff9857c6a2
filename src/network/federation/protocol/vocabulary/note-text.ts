import { limits } from '../../../../config/limits.ts';
import { normalizeAddress } from '../../../../text/addresses.ts';
import { extractEntities, parseHashtag } from '../../../../text/entities.ts';
import { parseUrl } from '../../../../text/parse-url.ts';
import { textParts } from '../../../../text/text-parts.ts';
import type { HtmlOptions } from '../../../model/html/html-inline.ts';
import { documentOf, documentsOf, hasType, stringOf, uriOf, type Document } from '../document.ts';
import { readSummary } from './content-warning.ts';
import { readEventText } from './event-text.ts';
import { readFileUrl } from './images.ts';
import { cleanLine, readHtml } from './text.ts';
import type { AccountKey } from '../../../../platform/handle.ts';
import { parseActorUri } from '../local-uris.ts';
import { normalizeHandle } from '../../../../text/handles.ts';

const titleLengthMax = 300;
const excerptLengthMax = 500;
const comparedLettersMax = 60;
const hashtagsMax = 20;

/** Other types, such as articles and videos, also get a link to their page. */
export const isShortPost = (document: Document): boolean => hasType(document, 'Note', 'Question', 'ChatMessage');

export const tagsOf = (document: Document, type: string): Document[] => documentsOf(document['tag']).filter((tag) => hasType(tag, type));

/** The plain text of a post. `links` are appended unless the text has them already. */
export function readNoteText(document: Document, origin: string, links: readonly string[], pollText = ''): string {
  const attachedUrls = documentsOf(document['attachment'])
    .slice(0, limits.remoteAttachmentsMax)
    .flatMap((attachment) => readFileUrl(attachment) ?? []);
  const text = readBody(document, { rewriteMention: mentionRewriter(document, origin), attachedUrls });
  const title = showsTitle(document) ? readTitle(document) : '';
  const isRepeated = isShortPost(document) ? text.startsWith(title) || title === readWarning(document) : text === title;
  const body = joinParagraphs(isRepeated ? '' : title, hasType(document, 'Event') ? readEventText(document) : '', text);
  return joinParagraphs(body, pollText, missingLinks(links, body), missingHashtags(document, body));
}

/** Unless a post is marked as sensitive, a summary is no warning if it is an article's excerpt, or if it repeats the title, as on lotide. */
export function readWarning(document: Document): string {
  const isSensitive = document['sensitive'] === true;
  const summary = isSensitive || isShortPost(document) ? readSummary(document) : '';
  return isSensitive || summary !== readTitle(document) ? summary : '';
}

const readTitle = (document: Document): string => cleanLine(document['name'], titleLengthMax);

/** NodeBB repeats the title of a topic in every reply. */
const showsTitle = (document: Document): boolean => !isShortPost(document) || uriOf(document['inReplyTo']) === undefined;

/** A summary that the author wrote stands for the content. One that only repeats its beginning, as on forums, does not. */
function readBody(document: Document, options: HtmlOptions): string {
  const isComplete = isShortPost(document) || hasType(document, 'Article', 'Page');
  const html = document['content'] ?? Object.values(documentOf(document['contentMap']) ?? {});
  const content = readHtml(html, isComplete ? limits.remotePostLengthMax : excerptLengthMax, options);
  if (isShortPost(document) || document['sensitive'] === true) return content;
  const summary = readHtml(document['summary'], excerptLengthMax, options);
  const beginning = lettersOf(summary).slice(0, comparedLettersMax);
  return summary === readTitle(document) || (content !== '' && lettersOf(content).startsWith(beginning)) ? content : summary;
}

const lettersOf = (text: string): string => text.slice(0, excerptLengthMax).replaceAll(/[^\p{L}\p{N}]/gu, '');

/** A link can be spelled in several ways, such as `/Köln` and `/K%C3%B6ln`. */
function missingLinks(links: readonly string[], text: string): string {
  const missing = [...new Set(links)].filter((link) => !text.includes(link));
  if (missing.length === 0) return '';
  const present = new Set(textParts(text).map((part) => (part.type === 'link' ? parseUrl(part.href)?.href : undefined)));
  return missing.filter((link) => !present.has(new URL(link).href)).join('\n');
}

export const joinParagraphs = (...paragraphs: readonly string[]): string => paragraphs.filter((each) => each !== '').join('\n\n');

const readMentionTags = (document: Document) =>
  tagsOf(document, 'Mention')
    .slice(0, limits.remoteMentionsMax)
    .map(({ href, name }) => ({ uri: uriOf(href), address: normalizeAddress(stringOf(name) ?? '') }));

/** The local users in Mention tags, with the name by which the sender knows each, if that is not their key. */
export function readLocalNames(document: Document, origin: string): [name: string, key: AccountKey][] {
  return readMentionTags(document).flatMap(({ uri = '', address }) => {
    const [name, key] = [address?.split('@')[0], parseActorUri(origin, uri)];
    return name && key && name !== key ? [[name, key]] : [];
  });
}

/** A mention's label usually has no domain, and its link may lead to the actor or to the profile page. */
function mentionRewriter(document: Document, origin: string): NonNullable<HtmlOptions['rewriteMention']> {
  const [mentions, localNames] = [readMentionTags(document), readLocalNames(document, origin)];
  function rewriteLocal(shown: string, url: URL): string | undefined {
    const [, linked] = /^\/(?:@|users\/)([\w.-]+)$/.exec(url.pathname) ?? [];
    if (linked === undefined) return undefined;
    const linkedKey = parseActorUri(origin, url.href);
    const stated = localNames.find(([name, key]) => (linkedKey ? key === linkedKey : name === shown)) ?? [];
    // The link to a profile can have an id instead of a handle.
    const name = [...stated, linked, shown].find((each) => normalizeHandle(each));
    return name && `@${name}`;
  }
  return (label, url) => {
    const shown = label.split('@')[1]!.toLowerCase();
    if (url.origin === origin) return rewriteLocal(shown, url);
    const prefix = `${shown}@`;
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
