import { expect, test } from 'vitest';
import { guessLanguage } from '../../../web/site/content/posts/composer/language.ts';

test.for([
  ['The starlings are over the pier again', 'en'],
  ['Die Stare sind wieder über dem Steg', 'de'],
  ['Les étourneaux sont de retour sur la jetée', 'fr'],
  ['今日はいい天気です', 'ja'],
  ['الطقس جميل اليوم', 'ar'],
  ['Сегодня хорошая погода', 'ru'],
  ['🐦🐦🐦', undefined],
  ['https://example.org/the/and/is', undefined],
] as const)('%s: %s', ([text, language]) => {
  expect(guessLanguage(text, ['de-DE'])).toBe(language);
});
