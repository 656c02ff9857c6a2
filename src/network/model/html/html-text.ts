import { Parser } from 'htmlparser2';
import { imageToText, linkToText, markedTags, markText, type HtmlOptions } from './html-inline.ts';

const paragraphTags = /^(?:p|blockquote|pre|ul|ol|dl|table|hr|h[1-6])$/;
const lineTags = /^(?:li|div|tr|dt|dd|summary)$/;
const hiddenTags = /^(?:script|style|template)$/;
/** Deeper lists, quotations and marked text are not marked further, so that the text cannot grow quadratically. */
const indentMax = 4;
/** The parser's cost per tag grows with the number of open elements, so the text ends at this depth. */
const depthMax = 500;

/**
 * Converts the HTML of a post to plain text. Blocks are separated by line breaks, lists and quotations are marked, and named links keep their URL.
 */
export function htmlToText(html: string, options: HtmlOptions = {}): string {
  const parts: string[] = [];
  /** The next number of each open list, or undefined for bullets. */
  const lists: { next: number | undefined }[] = [];
  let link: { readonly from: number; readonly attributes: Record<string, string> } | undefined;
  /** The outermost open row of a table. It becomes one line, whatever its cells contain. */
  let row: { readonly from: number; readonly depth: number; cells: number } | undefined;
  /** Where each open element of `markedTags` starts in `parts`. */
  const marked: number[] = [];
  let [quoteDepth, hiddenDepth, preDepth, pendingBreaks] = [0, 0, 0, 0];
  /** White space after a break is indentation, unless another break follows it. */
  let [pendingMarker, pendingSpace] = ['', ''];

  function startLine(): void {
    if (pendingBreaks === 0) return;
    if (parts.length > 0) parts.push(parts.pop()!.trimEnd());
    // A newline after `<br>` only formats the source.
    const indentation = pendingSpace.includes('\n') ? '' : pendingSpace;
    const start = row ? ' ' : '\n'.repeat(pendingBreaks) + '> '.repeat(Math.min(quoteDepth, indentMax));
    parts.push(start + pendingMarker + indentation);
    [pendingBreaks, pendingMarker, pendingSpace] = [0, '', ''];
  }
  function write(text: string): void {
    if (hiddenDepth > 0 || text === '') return;
    const shown = pendingBreaks === 0 || preDepth > 0 ? text : text.trimStart();
    pendingSpace += text.slice(0, text.length - shown.length);
    if (shown === '') return;
    startLine();
    parts.push(shown);
  }
  function separate(tag: string): void {
    if (tag === 'br' || paragraphTags.test(tag) || lineTags.test(tag)) pendingSpace = '';
    if (paragraphTags.test(tag)) pendingBreaks = Math.max(pendingBreaks, lists.length > 0 ? 1 : 2);
    else if (lineTags.test(tag)) pendingBreaks = Math.max(pendingBreaks, 1);
  }

  let depth = 0;
  const parser: Parser = new Parser({
    onopentag(tag, attributes) {
      if (++depth > depthMax) parser.pause();
      separate(tag);
      if (tag === 'br') pendingBreaks++;
      else if (tag === 'blockquote') quoteDepth++;
      else if (tag === 'pre') preDepth++;
      else if (tag === 'img') write(imageToText(attributes, link !== undefined, options));
      else if (hiddenTags.test(tag)) hiddenDepth++;
      else if (tag === 'ul' || tag === 'ol') lists.push({ next: tag === 'ol' ? Number(attributes['start']) || 1 : undefined });
      else if (tag === 'tr' && !row) {
        startLine();
        row = { from: parts.length, depth, cells: 0 };
      } else if (tag === 'td' || tag === 'th') {
        if (row ? row.cells++ > 0 : pendingBreaks === 0) write(' | ');
      } else if (tag === 'li') {
        const list = lists.at(-1);
        pendingMarker = '  '.repeat(Math.min(lists.length, indentMax)).slice(2) + (list?.next === undefined ? '- ' : `${list.next++}. `);
      } else if (tag === 'a') {
        startLine();
        link = { from: parts.length, attributes };
      } else if (markedTags.test(tag)) {
        startLine();
        marked.push(parts.length);
      }
    },
    ontext: write,
    onclosetag(tag) {
      if (row?.depth === depth) {
        parts.push(parts.splice(row.from).join('').replaceAll(/\s+/g, ' ').trim());
        [row, pendingBreaks, pendingMarker] = [undefined, 0, ''];
      }
      depth--;
      if (tag === 'blockquote') quoteDepth--;
      else if (tag === 'pre') preDepth--;
      else if (hiddenTags.test(tag)) hiddenDepth--;
      else if (tag === 'ul' || tag === 'ol') lists.pop();
      else if (tag === 'a' && link) {
        parts.push(linkToText(parts.splice(link.from).join(''), link.attributes, options));
        link = undefined;
      } else if (markedTags.test(tag)) {
        const from = marked.pop()!;
        if (marked.length < indentMax) parts.push(markText(tag, parts.splice(from).join('')));
      }
      separate(tag);
    },
  });
  parser.end(html);
  return parts.join('').trim();
}
