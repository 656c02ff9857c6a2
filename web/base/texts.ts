import type { ComponentChild } from 'preact';
import { loaders } from 'virtual:texts';
import type { Text } from '../../src/i18n/catalogue.ts';
import { directionOf, fill, languageOfTag } from '../../src/i18n/text.ts';
import type { Language, ValuesOf } from '../../src/i18n/text.ts';
import { stored } from './storage.ts';

/** Empty as long as the browser decides. */
export const chosenLanguage = stored('language', '');

const page = document.documentElement;
const wished = [chosenLanguage.peek(), ...navigator.languages, page.lang].map(languageOfTag).find(Boolean) ?? 'en';
// Every module that imports this one waits for it, so `t` works in constants too. English is better than no page.
const loaded = await loaders[wished]?.first().catch(() => undefined);
const translations = loaded?.translations ?? {};

/** Of this page, as long as it lives. */
export const language: Language = loaded ? wished : 'en';

/** For `Intl`: the language with the browser's region, so that London and Boston each get their dates. */
export const locale = navigator.languages.find((tag) => languageOfTag(tag) === language && /^\w+(-[A-Z]{2})?$/.test(tag)) ?? language;

page.lang = language;
page.dir = directionOf(language);

/** A sentence of the server, which speaks English. It needs `loadAllTexts`. */
export let translated = (said: string): string => said;

/** The first load has only the texts of its own scripts. Later scripts, and sentences of the server, need the rest. */
export async function loadAllTexts(): Promise<void> {
  if (!loaded) return;
  try {
    const [rest, { recognise }] = await Promise.all([loaders[language]!.rest(), import('../../src/i18n/recognise.ts')]);
    Object.assign(translations, rest.translations);
    translated = (said) => recognise(language, translations, said);
  } catch {
    // They stay English.
  }
}

/** A text in the language of the page. */
export function t<Key extends Text>(text: Key, ...[values]: ValuesOf<Key>): string {
  return fill<string>(language, text, translations[text], values).join('');
}

/** The same with elements in its holes, such as links. */
export function rich<Key extends Text>(text: Key, ...[values]: ValuesOf<Key, ComponentChild>): ComponentChild[] {
  return fill<ComponentChild>(language, text, translations[text], values);
}
