import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { normalizePath } from 'vite';
import { translationsOf, translatorOf } from '../src/i18n/catalogue.ts';
import { languageNames } from '../src/i18n/text.ts';

const prefix = 'virtual:texts';
const languages = Object.keys(languageNames);
const firstModules = sourcesFrom(join(import.meta.dirname, 'site/main.tsx'));
const firstSource = [...firstModules.values()].join('');
const isFirst = (text) => firstSource.includes(`'${text}'`) || firstSource.includes(`"${text}"`);

/**
 * Cuts the catalogue into two files for each language: what the first scripts of the site say, and the rest.
 * A page loads those of its own language, and in English none.
 */
export const textsByLanguage = {
  name: 'texts by language',
  enforce: 'pre',
  resolveId: (id) => (id.startsWith(prefix) ? `\0${id}` : undefined),
  load(id) {
    if (id.includes('/src/i18n/catalogue')) this.error('A page imports the catalogue in all languages. Use `t` of base/texts.ts.');
    if (!id.startsWith(`\0${prefix}`)) return undefined;
    const [, language, part] = id.split(/[/-]/);
    if (!language)
      return `export const loaders = { ${languages
        .filter((each) => each !== 'en')
        .map(loadersOf)
        .join()} };`;
    const texts = Object.entries(translationsOf(language)).filter(([text]) => isFirst(text) === (part === 'first'));
    return `export const translations = ${JSON.stringify(Object.fromEntries(texts))};`;
  },
  /** Scripts that come later may use `t` in constants, so their texts come before them. */
  transform(source, id) {
    if (!firstModules.has(id) || id.endsWith('/base/texts.ts')) return undefined;
    const waiting = source.replaceAll(/\bimport\('\.[^']+'\)/g, 'textsBeforeImport().then(() => $&)');
    return waiting === source ? undefined : `${waiting}\nimport { loadAllTexts as textsBeforeImport } from '/base/texts.ts';`;
  },
  /** For `public/load-again.js`. */
  transformIndexHtml(page) {
    const notices = [
      metaOf('upgrading', 'Starling is being upgraded. This page goes on in a moment.'),
      metaOf('outdated', 'Your browser is too old for this site. Please update it.'),
    ];
    return page.replace('<title>', [...notices, '<title>'].join('\n    '));
  },
};

/** A `meta` element with a text in all languages. */
function metaOf(name, text) {
  const translations = Object.fromEntries(languages.map((each) => [each, translatorOf(each)(text)]));
  return `<meta name="${name}" content='${JSON.stringify(translations).replaceAll("'", '&#39;')}' />`;
}

function loadersOf(language) {
  return `${language}: { first: () => import('${prefix}/${language}-first'), rest: () => import('${prefix}/${language}-rest') }`;
}

/** Of a module and of all that it imports at once, by their paths. */
function sourcesFrom(path, found = new Map()) {
  if (found.has(normalizePath(path))) return found;
  const source = readFileSync(path, 'utf8');
  found.set(normalizePath(path), source);
  for (const [, imported] of source.matchAll(/^(?:import (?!type)|export \{)[^;']*'(\.[^']+\.tsx?)'/gm))
    sourcesFrom(join(dirname(path), imported), found);
  return found;
}
