import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAst } from 'vite';
import { expect, test } from 'vitest';
import { catalogue, translationsOf, translatorOf } from '../../../src/i18n/catalogue.ts';
import type { Texts, Translation } from '../../../src/i18n/text.ts';
import { glossary } from './glossary.ts';

const root = join(import.meta.dirname, '../../..');
const filesIn = (folder: string) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).flatMap((file) =>
    /\.(tsx?|js)$/.test(file) ? join(folder, file) : [],
  );
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const placeholdersOf = (text: string): string[] => text.match(/\{\w+\}/g) ?? [];
const formsOf = (translation: Translation) => (typeof translation === 'string' ? { other: translation } : translation);

test.for(['de', 'es', 'fr', 'ja', 'ar'] as const)('the translations into %s have every placeholder and plural form', (language) => {
  const rules = new Intl.PluralRules(language);
  const categories = [...new Set([1, 2, 3, 11, 100].map((count) => rules.select(count)))];
  const allProblems = Object.entries(catalogue as Texts).flatMap(([id, { en, [language]: translation }]) => {
    if (translation === undefined) return [];
    const placeholders = placeholdersOf(formsOf(en).other);
    const available = typeof en === 'string' ? placeholders : [...placeholders, '{count}'];
    const problems = Object.entries(formsOf(translation)).flatMap(([category, form]) => {
      // Small counts may be spelled out.
      const required = placeholders.filter((name) => name !== '{count}' || !['zero', 'one', 'two'].includes(category));
      return [
        ...(form.trim() === '' ? ['is empty'] : []),
        ...required.filter((name) => !form.includes(name)).map((name) => `lacks ${name}`),
        ...placeholdersOf(form).flatMap((name) => (available.includes(name) ? [] : `has no value for ${name}`)),
      ];
    });
    if (typeof translation !== 'string') {
      problems.push(...categories.filter((category) => !(category in translation)).map((category) => `lacks the form "${category}"`));
      if (!available.includes('{count}')) problems.push('has plural forms but no count');
    }
    return problems.map((problem) => `${id} ${problem}`);
  });
  expect(allProblems).toEqual([]);
});

test.for(['en', 'de', 'es', 'fr', 'ja', 'ar'] as const)('%s follows its glossary', (language) => {
  const wordsOf = (translation: Translation) =>
    Object.values(formsOf(translation))
      .join(' ')
      .replaceAll(/\{\w+\}/g, '…');
  const problems = Object.entries(catalogue as Texts).flatMap(([id, message]) =>
    glossary[language].flatMap(({ use, insteadOf, translating = /^/, except = [] }) => {
      const [found] = insteadOf.exec(wordsOf(message[language] ?? '')) ?? [];
      return found && translating.test(wordsOf(message.en)) && !except.includes(id) ? `${id}: write "${use}" instead of "${found}"` : [];
    }),
  );
  expect(problems).toEqual([]);
});

test('ids are unique, and have the form that the bundler looks for', async () => {
  const modules = await Promise.all(filesIn('src/i18n/catalogue').map((file) => import(join(root, file))));
  const ids = modules.flatMap((module) => Object.values<Texts>(module)).flatMap((texts) => Object.keys(texts));
  expect(ids.filter((id, index) => ids.indexOf(id) !== index || !/^\w+(\.\w+)+$/.test(id))).toEqual([]);
});

test('every message is used, or must stay because a release has published its id', () => {
  const published = read('test/released/message-ids.txt').split(/\s/);
  const files = ['web', 'src'].flatMap(filesIn).filter((file) => !file.startsWith('src/i18n/catalogue'));
  const quoted = new Set(files.flatMap((file) => read(file).match(/(?<=')[\w.]+(?=')/g) ?? []));
  expect(Object.keys(catalogue).filter((id) => !quoted.has(id) && !published.includes(id))).toEqual([]);
});

test.for(['en', 'de', 'es', 'fr', 'ja', 'ar'] as const)(
  'in %s, no message hard-codes the site name or uses Eastern Arabic digits',
  (language) => {
    // These two name the software that an archive comes from.
    const texts = Object.entries(translationsOf(language)).filter(([id]) => !['import.intro', 'error.importUnrecognized'].includes(id));
    expect(texts.filter(([, text]) => /Starling|[٠-٩]/.test(JSON.stringify(text)))).toEqual([]);
  },
);

test('plurals and numbers follow the language, and placeholders inside values are not expanded', () => {
  const id = 'timelines.newPosts';
  expect([1, 2].map((count) => translatorOf('en')(id, { count }))).toEqual(['1 new post', '2 new posts']);
  expect([1, 1_000].map((count) => translatorOf('de')(id, { count }))).toEqual(['1 neuer Beitrag', '1.000 neue Beiträge']);
  expect(translatorOf('ar')(id, { count: 2 })).toBe('منشوران جديدان');
  expect(translatorOf('en')('common.twoNames', { name: '{other}', other: '$&' })).toBe('{other} and $&');
});

test('pages contain no untranslated English', () => {
  const bad = `<p class="a b" title="One">Two {x ? 'Three' : t('Fine')} {x === 'fine' && \`Four \${x}\`}</p>; showToast('Five')`;
  expect(untranslatedIn(parseAst(bad, { lang: 'tsx' }))).toEqual(['One', 'Two', 'Three', 'Four', 'Five']);
  const untranslated = filesIn('web').flatMap((file) =>
    untranslatedIn(parseAst(read(file), { lang: file.endsWith('x') ? 'tsx' : 'ts' })).map((text) => `${file}: ${text}`),
  );
  expect(untranslated).toEqual([]);
});

interface Syntax {
  readonly type?: string;
  readonly value?: string | { readonly cooked?: string };
  readonly name?: { readonly name?: string };
  readonly callee?: { readonly name?: string };
}

const textAttributes = /^(aria-label|alt|title|placeholder|label|text|hint|submit|description|empty)$/;
const sameEverywhere = /^(Starling|API|--public-url|npx starling setup|mastodon\.social)$/;

/** `isShown` is true if the value of this syntax node is displayed to users. */
function untranslatedIn(syntax: unknown, isShown = false): string[] {
  if (typeof syntax !== 'object' || syntax === null) return [];
  if (Array.isArray(syntax)) return syntax.flatMap((each) => untranslatedIn(each, isShown));
  const { type, value, name, callee } = syntax as Syntax;
  const text = (typeof value === 'string' ? value : value?.cooked)?.trim();
  if (text !== undefined) return isShown && /[a-z]{2}/i.test(text) && !sameEverywhere.test(text) ? [text] : [];
  const shows = (key: string) =>
    key === 'children' ||
    (type === 'JSXAttribute' && textAttributes.test(name?.name ?? '')) ||
    /^(showToast|confirm|useTitle)$/.test(callee?.name ?? '') ||
    (isShown && type !== 'BinaryExpression' && /^(expression|consequent|alternate|right|quasis)$/.test(key));
  return Object.entries(syntax).flatMap(([key, inner]) => untranslatedIn(inner, shows(key)));
}
