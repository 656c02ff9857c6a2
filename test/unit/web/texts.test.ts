import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAst } from 'vite';
import { expect, test } from 'vitest';
import { apiError } from '../../../src/gateway/errors.ts';
import { userErrorMessages } from '../../../src/network/errors.ts';
import { catalogue, translationsOf, translatorOf } from '../../../src/i18n/catalogue.ts';
import { recognise } from '../../../src/i18n/recognise.ts';
import type { Texts } from '../../../src/i18n/text.ts';

const root = join(import.meta.dirname, '../../..');
const filesIn = (folder: string) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).flatMap((file) =>
    /\.(tsx?|js)$/.test(file) ? join(folder, file) : [],
  );
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const holesOf = (text: string): string[] => text.match(/\{\w+\}/g) ?? [];
const shownOf = (text: string) => text.replace(/::.*/, '');

test.for(['de', 'es', 'fr', 'ja', 'ar'] as const)('%s lacks no text, hole or plural form', (language) => {
  const rules = new Intl.PluralRules(language);
  const needed = [...new Set([1, 2, 3, 11, 100].map((count) => rules.select(count)))];
  const lacks = Object.entries(translationsOf(language)).flatMap(([text, translation]) => {
    const forms = typeof translation === 'string' ? { other: translation } : translation;
    const faults = Object.entries(forms).flatMap(([name, form]) => {
      // "One" and "two" may be said in words.
      const wanted = holesOf(shownOf(text)).filter((hole) => hole !== '{count}' || !['zero', 'one', 'two'].includes(name));
      return [
        ...(form.trim() === '' || /\||::/.test(form) ? ['is no sentence'] : []),
        ...wanted.filter((hole) => !form.includes(hole)).map((hole) => `lacks ${hole}`),
        ...holesOf(form).flatMap((hole) => (text.includes(hole) ? [] : `has no value for ${hole}`)),
      ];
    });
    const hasForms = typeof translation !== 'string';
    if (hasForms) faults.push(...needed.filter((name) => !(name in forms)).map((name) => `lacks the form "${name}"`));
    if ((hasForms || text.includes('|')) && !text.includes('{count}')) faults.push('has forms and no {count}');
    return faults.map((fault) => `"${text}" ${fault}`);
  });
  expect(lacks).toEqual([]);
});

test('no text is translated twice differently: drop one, or tell them apart by "::"', async () => {
  const first = new Map<string, { file: string; said: string }>();
  const twice: string[] = [];
  for (const file of filesIn('src/i18n/catalogue')) {
    for (const [text, all] of Object.values<Texts>(await import(join(root, file))).flatMap((texts) => Object.entries(texts))) {
      const [known, said] = [first.get(text), JSON.stringify(all)];
      if (!known) first.set(text, { file, said });
      else if (known.said !== said) twice.push(`"${text}" in ${known.file} and ${file}`);
    }
  }
  expect(twice).toEqual([]);
});

test('each text is used', () => {
  const sourceOf = (folder: string) =>
    filesIn(folder)
      .filter((file) => !file.startsWith('src/i18n/catalogue'))
      .map(read)
      .join('');
  const [pages, server] = [sourceOf('web'), sourceOf('src')];
  // The server puts its sentences together, so most of their pieces have to be there.
  const isSaid = (text: string) => {
    const pieces = shownOf(text)
      .split(/\{\w+\}|[.:;|]/)
      .map((piece) => piece.trim());
    const found = pieces.filter((piece) => server.includes(piece));
    return text.endsWith('::said') || (text.endsWith('.') && found.join('').length > pieces.join('').length / 2);
  };
  const isQuoted = (text: string) => [pages, server].some((source) => source.includes(`'${text}'`) || source.includes(`"${text}"`));
  expect(Object.keys(catalogue).filter((text) => !isQuoted(text) && !isSaid(text))).toEqual([]);
});

test('each refusal that the site can meet is translated', () => {
  const ofProgramsAlone = /track|source|command-id|-self$|^not-the-author$|^cannot-pin-others$/;
  const german = translationsOf('de');
  const lacking = Object.entries(userErrorMessages).filter(
    ([code, said]) => !ofProgramsAlone.test(code) && recognise('de', german, said) === said,
  );
  expect(lacking).toEqual([]);
  expect(recognise('de', german, 'A password has at least 8 characters.')).toBe('Ein Passwort hat mindestens 8 Zeichen.');
  const ofOverload = (['OVERLOADED', 'RATE_LIMITED', 'TIMEOUT', 'NOT_CAUGHT_UP'] as const).map((code) => apiError(code).message);
  const sources = ['src/gateway', 'src/media', 'src/network'].flatMap(filesIn).filter((file) => !/mastodon|rest/.test(file));
  const passing = sources.flatMap((file) => read(file).match(/(?<=')[A-Z][^'\n]+ Try again[^'\n]*(?=')/g) ?? []);
  expect([...ofOverload, ...passing].filter((said) => recognise('de', german, said) === said)).toEqual([]);
  expect(recognise('de', german, 'The read models cannot be reached at the moment. Try again.')).toContain('Datenbank');
  expect(recognise('de', german, 'constructor')).toBe('constructor');
});

test('plurals and numbers follow the language, and a value is never taken for a hole', () => {
  const text = '{count} new post|{count} new posts';
  expect([1, 1_000].map((count) => translatorOf('de')(text, { count }))).toEqual(['1 neuer Beitrag', '1.000 neue Beiträge']);
  expect(translatorOf('ar')(text, { count: 2 })).toBe('منشوران جديدان');
  expect(translatorOf('en')('{name} and {other}', { name: '{other}', other: '$&' })).toBe('{other} and $&');
});

test('no English stands bare in a page', () => {
  const bad = `<p class="a b" title="One">Two {x ? 'Three' : t('Fine')} {x === 'fine' && \`Four \${x}\`}</p>; showToast('Five')`;
  expect(bareIn(parseAst(bad, { lang: 'tsx' }))).toEqual(['One', 'Two', 'Three', 'Four', 'Five']);
  const bare = filesIn('web').flatMap((file) =>
    bareIn(parseAst(read(file), { lang: file.endsWith('x') ? 'tsx' : 'ts' })).map((text) => `${file}: ${text}`),
  );
  expect(bare).toEqual([]);
});

interface Syntax {
  readonly type?: string;
  readonly value?: string | { readonly cooked?: string };
  readonly name?: { readonly name?: string };
  readonly callee?: { readonly name?: string };
}

const spoken = /^(aria-label|alt|title|placeholder|label|text|hint|submit|description|empty)$/;
const sameEverywhere = /^(Starling|API)$/;

/** `isShown`: what this piece of syntax gives is read by people. */
function bareIn(syntax: unknown, isShown = false): string[] {
  if (typeof syntax !== 'object' || syntax === null) return [];
  if (Array.isArray(syntax)) return syntax.flatMap((each) => bareIn(each, isShown));
  const { type, value, name, callee } = syntax as Syntax;
  const text = (typeof value === 'string' ? value : value?.cooked)?.trim();
  if (text !== undefined) return isShown && /[a-z]{2}/i.test(text) && !sameEverywhere.test(text) ? [text] : [];
  const shows = (key: string) =>
    key === 'children' ||
    (type === 'JSXAttribute' && spoken.test(name?.name ?? '')) ||
    /^(showToast|confirm|useTitle)$/.test(callee?.name ?? '') ||
    (isShown && type !== 'BinaryExpression' && /^(expression|consequent|alternate|right|quasis)$/.test(key));
  return Object.entries(syntax).flatMap(([key, inner]) => bareIn(inner, shows(key)));
}
