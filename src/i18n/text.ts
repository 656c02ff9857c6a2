/** The supported languages, with their native names. */
export const languageNames = { en: 'English', de: 'Deutsch', es: 'Español', fr: 'Français', ja: '日本語', ar: 'العربية' } as const;
export type Language = keyof typeof languageNames;

export const directionOf = (language: Language) => (language === 'ar' ? 'rtl' : 'ltr');

/** Returns the language of a tag such as `de-AT`, if it is supported. */
export function languageOfTag(tag: string): Language | undefined {
  const name = tag.toLowerCase().split('-')[0]!;
  return Object.hasOwn(languageNames, name) ? (name as Language) : undefined;
}

/**
 * Adds Western digits to a locale. Some regions, such as `ar-EG`, default to other digits, which would appear beside the Western
 * digits that are part of the translations.
 */
export const withWesternDigits = (locale: string): string => `${locale}-u-nu-latn`;

/** A message in one language. `{name}` is a placeholder. If it has plural forms, the value `count` selects one. */
export type Translation = string | ({ readonly other: string } & Readonly<Partial<Record<Intl.LDMLPluralRule, string>>>);

/** Messages by id. Only English is required, and `npm run translations` lists the languages that a message lacks. */
export type Texts = Readonly<Record<string, { readonly en: Translation } & Readonly<Partial<Record<Language, Translation>>>>>;

type Placeholders<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Placeholders<Rest> : never;
type ValueNames<English> = English extends string ? Placeholders<English> : 'count' | Placeholders<English[keyof English]>;

/** The arguments that a message needs: none, or an object with a value for each placeholder. Plural forms also need `count`. */
export type ValuesOf<English, Value = string | number> = [ValueNames<English>] extends [never]
  ? []
  : [values: { readonly [Name in ValueNames<English>]: Name extends 'count' ? number : Value }];

/**
 * Splits a message into parts, replacing each placeholder with its value. Placeholders inside a value are not expanded. A message without
 * a translation is shown in English, with English plural rules, because the reader's rules would select the wrong form.
 */
export function fill<Value>(
  language: Language,
  translation: Translation | undefined,
  english: Translation,
  values: Readonly<Record<string, Value | number>> = {},
): (string | Value)[] {
  const text = translation ?? english;
  const form =
    typeof text === 'string'
      ? text
      : (text[new Intl.PluralRules(translation ? language : 'en').select(Number(values['count']))] ?? text.other);
  // Without bidi isolation, right-to-left text would display "@ada" as "ada@".
  const isolated = directionOf(language) === 'rtl' ? form.replace(/[@#]\{\w+\}/g, '\u2068$&\u2069') : form;
  return isolated.split(/\{(\w+)\}/).map((part, index) => {
    const value = index % 2 === 0 ? part : (values[part] ?? '');
    return typeof value === 'number' ? value.toLocaleString(withWesternDigits(language)) : value;
  });
}
