import { fill } from './text.ts';
import type { Language, Translation } from './text.ts';

/**
 * Translates a sentence whose holes are filled already, as the API's refusals are. One code may have many of those,
 * so they are found by their words. What the catalogue does not know stays English.
 * A text takes part if it has holes and ends in a full stop, or if it ends in `::said`.
 */
export function recognise(language: Language, translations: Readonly<Record<string, Translation>>, said: string): string {
  if (Object.hasOwn(translations, said)) return fill<string>(language, translations[said]!).join('');
  const sentences = Object.keys(translations).filter((text) => /(\{.*\.|::said)$/.test(text));
  for (const text of sentences.toSorted((a, b) => b.length - a.length)) {
    for (const form of text.replace(/::.*/, '').split('|')) {
      const values = valuesIn(said, form);
      if (values) return fill<string>(language, translations[text]!, values).join('');
    }
  }
  return said;
}

function valuesIn(said: string, form: string): Record<string, string> | undefined {
  const pattern = form.replace(/[.*+?^$()[\]\\]/g, '\\$&').replace(/\{\w+\}/g, '(.+?)');
  const found = new RegExp(`^${pattern}$`).exec(said);
  return found ? Object.fromEntries([...form.matchAll(/\{(\w+)\}/g)].map(([, name], index) => [name!, found[index + 1]!])) : undefined;
}
