import { LRUCache } from 'lru-cache';
import type { Context } from '../../../network/model/context.ts';
import { extractEntities } from '../../../text/entities.ts';
import { toTagLink } from './tag.ts';
import { textToHtml, noMentions } from '../../../network/model/html/text-html.ts';
import { scaledCacheSize } from '../../../platform/machine-memory.ts';

/** What a status derives from its text. */
export interface RenderedText {
  readonly root: string;
  readonly hasHandles: boolean;
  /** Links no handles, because it depends on the viewer which of them are mentions. */
  readonly html: string;
  readonly tags: readonly { readonly name: string; readonly url: string }[];
}

const bytesMax = 24 * 1024 ** 2;
const bytesPerObject = 150;

/** The key is the text itself, so edits and deletions need no invalidation. */
const cache = new LRUCache<string, RenderedText>({
  maxSize: scaledCacheSize(bytesMax),
  sizeCalculation: ({ root, html, tags }, text) =>
    tags.reduce((sum, { url }) => sum + bytesPerObject + url.length, bytesPerObject + root.length + 2 * (html.length + text.length)),
});

export function renderText(text: string, context: Context): RenderedText {
  const root = context.clientInfo.publicUrl;
  const cached = cache.get(text);
  if (cached?.root === root) return cached;
  const { handles, hashtags } = extractEntities(text);
  const tags = hashtags.map(({ spelling }) => toTagLink(spelling, context));
  const rendered = { root, hasHandles: handles.length > 0, html: textToHtml(text, root, noMentions), tags };
  cache.set(text, rendered);
  return rendered;
}
