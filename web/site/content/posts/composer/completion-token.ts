import { textParts } from '../../../../../src/text/text-parts.ts';

/** A mention, hashtag or emoji shortcode that is being typed. */
export interface CompletionToken {
  readonly sign: '@' | '#' | ':';
  /** The text between the sign and the caret. */
  readonly typed: string;
  /** The range that a completion replaces. */
  readonly from: number;
  readonly to: number;
}

const address = /@[\w.-]{1,100}@[\w.:-]{0,100}$/;
/** A final dot is not part of it: it usually ends the sentence, and Enter must then not accept a suggestion. */
const dottedMention = /[@\uff20](?:\w{1,30}\.){1,15}\w{1,30}$/;
const mentionOrTag = /[@#\uff20\uff03][\p{L}\p{M}\p{N}_]{0,100}$/u;
/** Does not match "12:30", ":D" or ":-D". */
const emoji = /(?<![\p{Cased}\p{N}:/]):(?:[\w+][\w-]{1,40}|-1)$/u;

export function completionTokenAt(text: string, caret: number): CompletionToken | undefined {
  const before = text.slice(0, caret);
  const found = address.exec(before) ?? dottedMention.exec(before) ?? mentionOrTag.exec(before) ?? emoji.exec(before);
  if (!found) return undefined;
  const sign = found[0][0]!.normalize('NFKC') as CompletionToken['sign'];
  // Ignore a sign that is part of a URL or an email address.
  const { type } = textParts(`${text.slice(0, found.index)}${sign}a`).at(-1)!;
  if (type === 'link' || (type === 'text' && sign !== ':')) return undefined;
  // Replace the rest of the word too, but only cased letters. In a script without spaces, it would be the rest of the sentence.
  const restOfWord = sign === '@' ? /^(?:\.?\w|\p{Cased})*/u : /^[\p{Cased}\d_]*/u;
  const [rest] = (address.test(before) ? /^(?:[.:]?[\w-])*/ : restOfWord).exec(text.slice(caret))!;
  return { sign, typed: found[0].slice(1), from: found.index, to: caret + rest.length };
}

/** A suggested hashtag may add capitals to what was typed, but never lowers one. */
export function withTypedCapitals(suggestion: string, typed: string): string {
  const letters = Array.from(typed);
  return Array.from(suggestion, (letter, at) => (letters[at]?.toLowerCase() === letter ? letters[at] : letter)).join('');
}
