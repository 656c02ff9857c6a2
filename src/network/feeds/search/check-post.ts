import { tokenizeForIndex, tokenizeInOrder, tokenizeQuery } from '../../../text/search-words.ts';
import { isReply, type PostRow } from '../../model/rows/post-row.ts';
import { postTime } from '../../model/values/post-id.ts';
import { authorWord, dateTerms, propertyTerms } from './terms.ts';

/** What the index cannot decide, because it knows neither what a post lacks nor the order of its words. */
export interface Checks {
  readonly phrases: readonly string[];
  readonly excludedPhrases: readonly string[];
  /** Their other forms are excluded too. */
  readonly excludedWords: readonly string[];
  readonly excludedTerms: readonly string[];
}

/**
 * Returns the test for the posts that the index finds, or undefined if all of them match.
 * @param forms The other forms of `excludedWords`.
 */
export function toPostCheck(checks: Checks, forms: readonly string[]): ((post: PostRow) => boolean) | undefined {
  const excluded = new Set([...checks.excludedTerms, ...checks.excludedWords, ...forms]);
  const [phrases, excludedPhrases] = [checks.phrases.map(toPhraseTest), checks.excludedPhrases.map(toPhraseTest)];
  if (excluded.size + phrases.length + excludedPhrases.length === 0) return undefined;
  return (post) => {
    const texts = textsOf(post);
    const words = tokenizeForIndex(texts.join(' '));
    if ([...words, ...termsOf(post)].some((term) => excluded.has(term))) return false;
    const inOrder = phrases.length + excludedPhrases.length > 0 ? texts.map((text) => ` ${tokenizeInOrder(text).join(' ')} `) : [];
    return phrases.every((isIn) => isIn(words, inOrder)) && !excludedPhrases.some((isIn) => isIn(words, inOrder));
  };
}

function toPhraseTest(phrase: string): (words: readonly string[], inOrder: readonly string[]) => boolean {
  const wanted = tokenizeQuery(phrase);
  // An apostrophe, which a search may omit, becomes a space. Words have no characters that need escaping.
  const pattern = new RegExp(` ${[...tokenizeInOrder(phrase).join('')].join(' ?')} `, 'u');
  return (words, inOrder) => wanted.every((word) => words.includes(word)) && inOrder.some((text) => pattern.test(text));
}

function textsOf({ text, contentWarning, media = [], poll, linkPreview }: PostRow): string[] {
  const texts = [contentWarning, text, ...media.map(({ description }) => description), ...(poll?.options ?? []), linkPreview?.title];
  return texts.filter((each) => typeof each === 'string');
}

function termsOf(post: PostRow): string[] {
  return [
    authorWord(post.author.id),
    ...dateTerms(postTime(post.id, post.createdAt, post.migratedId)),
    ...propertyTerms({ ...post, isReply: isReply(post), hasPoll: Boolean(post.poll), hasQuote: Boolean(post.quotedId) }),
  ];
}
