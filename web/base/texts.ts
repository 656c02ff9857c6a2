import type { ComponentChild } from 'preact';
import type { Text } from '../../src/texts/catalogue.ts';
import { fill } from '../../src/texts/text.ts';
import type { Language, Translation, ValuesOf } from '../../src/texts/text.ts';

/** Of this page, as long as it lives. */
export const language = 'en' as Language;

const translations: Readonly<Record<string, Translation>> = {};

/** A text in the language of the page. */
export function t<Key extends Text>(text: Key, ...[values]: ValuesOf<Key>): string {
  return fill<string>(language, text, translations[text], values).join('');
}

/** The same with elements in its holes, such as links. */
export function rich<Key extends Text>(text: Key, ...[values]: ValuesOf<Key, ComponentChild>): ComponentChild[] {
  return fill<ComponentChild>(language, text, translations[text], values);
}
