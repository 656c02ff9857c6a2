import { textParts } from '../../../../../src/text/text-parts.ts';

// Guesses a post's language, which selects screen reader voices and fonts. If the guess is uncertain, the post has no language.

const scripts: readonly (readonly [RegExp, string])[] = [
  [/[\p{Script=Hiragana}\p{Script=Katakana}]/u, 'ja'],
  [/\p{Script=Hangul}/u, 'ko'],
  [/\p{Script=Han}/u, 'zh'],
  [/\p{Script=Thai}/u, 'th'],
  [/\p{Script=Greek}/u, 'el'],
  [/\p{Script=Hebrew}/u, 'he'],
  [/[پچژگ]/u, 'fa'],
  [/\p{Script=Arabic}/u, 'ar'],
  [/\p{Script=Devanagari}/u, 'hi'],
  [/[іїєґ]/iu, 'uk'],
  [/\p{Script=Cyrillic}/u, 'ru'],
];

/** Common short words that help to distinguish each language. */
const words: Readonly<Record<string, string>> = {
  en: 'the and is are was to of you it that this with for what have not my',
  de: 'der die das und ist nicht ich ein eine mit auf für wir sie auch zu es',
  fr: 'le les et est une des je pas pour dans qui que vous nous avec sur ce',
  es: 'el los las y es una que no por con para está muy pero como del yo',
  pt: 'o os as e é uma que não por com para está muito mas como do eu você',
  it: 'il gli e è una che non per con sono di ma come della questo anche',
  nl: 'de het een en is niet ik van dat op te zijn met voor maar ook wij',
  pl: 'i w na nie jest to się że z do jak ale co tak dla już ja',
  sv: 'och är att det en jag inte som på med för av den har men vi',
  tr: 've bir bu da de için çok ne ben değil ama mı var gibi daha',
};

export const knownLanguages = [...Object.keys(words), ...scripts.map(([, language]) => language)];

/** Returns a BCP 47 tag, or undefined. `preferred` lists the user's languages, which break ties. */
export function guessLanguage(text: string, preferred: readonly string[]): string | undefined {
  const preferredLanguages = preferred.map((tag) => tag.toLowerCase().split('-')[0]!);
  const plainText = textParts(text)
    .map((part) => (part.type === 'text' ? part.text : ' '))
    .join('')
    .toLowerCase();
  const script = scripts.find(([pattern]) => pattern.test(plainText))?.[1];
  if (script !== undefined) return script;
  const found = plainText.match(/\p{L}+/gu) ?? [];
  const scores = Object.entries(words).map(([language, list]) => {
    const known = new Set(list.split(' '));
    const hits = found.filter((word) => known.has(word)).length;
    return { language, score: hits + (hits > 0 && preferredLanguages.includes(language) ? 0.5 : 0) };
  });
  const [best, next] = scores.sort((a, b) => b.score - a.score);
  if (best!.score >= 1 && best!.score > next!.score) return best!.language;
  return undefined;
}
