/** Each as its speakers call it. */
export const languageNames = { en: 'English', de: 'Deutsch', es: 'Español', fr: 'Français', ja: '日本語', ar: 'العربية' } as const;
export type Language = keyof typeof languageNames;

export const directionOf = (language: Language) => (language === 'ar' ? 'rtl' : 'ltr');

/** The language of a tag such as `de-AT`, if it is one of ours. */
export function languageOfTag(tag: string): Language | undefined {
  const name = tag.toLowerCase().split('-')[0]!;
  return Object.hasOwn(languageNames, name) ? (name as Language) : undefined;
}

/** A sentence, or its forms by `{count}`. */
export type Translation = string | ({ readonly other: string } & Readonly<Partial<Record<Intl.LDMLPluralRule, string>>>);

/**
 * By the English text, which stays in the code. `{name}` is a hole, and `|` parts the singular from the plural.
 * Where English has one word for two things, what follows `::` tells them apart and is not shown.
 */
export type Texts = Readonly<Record<string, Readonly<Record<Exclude<Language, 'en'>, Translation>>>>;

type Holes<Text> = Text extends `${string}{${infer Name}}${infer Rest}` ? Name | Holes<Rest> : never;

/** The further arguments that a text needs: none, or a value for each hole. */
export type ValuesOf<Text, Value = string | number> = [Holes<Text>] extends [never]
  ? []
  : [values: { readonly [Name in Holes<Text>]: Name extends 'count' ? number : Value }];

/** The pieces of a text, with values in its holes. What a value says is never taken for a hole. */
export function fill<Value>(
  language: Language,
  english: string,
  translation: Translation | undefined,
  values: Readonly<Record<string, Value | number>> = {},
): (string | Value)[] {
  const [one = '', other] = english.replace(/::.*/, '').split('|');
  const forms: Translation = translation ?? (other === undefined ? one : { one, other });
  const form = typeof forms === 'string' ? forms : (forms[new Intl.PluralRules(language).select(Number(values['count']))] ?? forms.other);
  // From right to left, "@ada" would else stand as "ada@".
  const isolated = directionOf(language) === 'rtl' ? form.replace(/[@#]\{\w+\}/g, '\u2068$&\u2069') : form;
  return isolated.split(/\{(\w+)\}/).map((piece, index) => {
    const value = index % 2 === 0 ? piece : (values[piece] ?? '');
    return typeof value === 'number' ? value.toLocaleString(language) : value;
  });
}
