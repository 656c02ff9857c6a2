import type { ComponentChild } from 'preact';
import { loaders } from 'virtual:texts';
import type { MessageId, MessageValues } from '../../src/i18n/catalogue.ts';
import { directionOf, fill, languageOfTag, withWesternDigits, type Language, type Translation } from '../../src/i18n/text.ts';
import { storedSignal } from './storage.ts';
import type { ServerMessage } from '../../src/i18n/server-message.ts';

/** The language chosen in the settings. Empty means the browser's language. */
export const chosenLanguage = storedSignal('language', '');

const page = document.documentElement;
const preferred = [chosenLanguage.peek(), ...navigator.languages, page.lang].map(languageOfTag).find(Boolean) ?? 'en';
// Importers wait for this top-level await, so `t` also works in constants. If loading fails, the page falls back to English.
const loaded = await loaders[preferred]?.first().catch(() => undefined);
const translations = loaded?.translations ?? {};
const english: Record<string, Translation> = {};

/** The language of the page. Changing it requires a reload. */
export const language: Language = loaded ? preferred : 'en';

/** The locale for `Intl`. It includes the browser's region, so that `en-GB` and `en-US` get their own date formats. */
export const locale = withWesternDigits(
  navigator.languages.find((tag) => languageOfTag(tag) === language && /^\w+(-[A-Z]{2})?$/.test(tag)) ?? language,
);

page.lang = language;
page.dir = directionOf(language);

/** Loads the translations that the first load leaves out. */
export async function loadAllTexts(): Promise<void> {
  if (!loaded) return;
  try {
    Object.assign(translations, (await loaders[language]!.rest()).translations);
  } catch {
    // These messages fall back to English.
  }
}

/** `texts-plugin.js` inserts a call to this function into every module that contains message ids. */
export function addEnglish(messages: Readonly<Record<string, Translation>>): void {
  Object.assign(english, messages);
}

/** Returns a message in the language of the page. Write ids as string literals, so that the bundler can find them. */
export function t<Id extends MessageId>(id: Id, ...values: MessageValues<Id>): string {
  return (rich(id, ...values) as string[]).join('');
}

/** Like `t`, but the values can be elements, such as links. */
export function rich<Id extends MessageId>(id: Id, ...[values]: MessageValues<Id, ComponentChild>): ComponentChild[] {
  return fill<ComponentChild>(language, translations[id], english[id] ?? id, values);
}

/** Translates a message from the server by its id, or falls back to the server's English. Call `loadAllTexts` first. */
export function translateServerMessage({ message, messageId, messageParameters = [] }: ServerMessage): string {
  const translation = messageId && translations[messageId];
  if (!translation) return message;
  const values = messageParameters.map(({ name, value }) => [name, /^\d+(\.\d+)?$/.test(value) ? Number(value) : value]);
  return fill<string>(language, translation, message, Object.fromEntries(values)).join('');
}
