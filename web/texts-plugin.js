import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { normalizePath } from 'vite';
import { translationsOf, translatorOf } from '../src/i18n/catalogue.ts';
import { languageNames } from '../src/i18n/text.ts';

const prefix = 'virtual:texts';
const languages = Object.keys(languageNames);
const english = translationsOf('en');
const firstModules = sourcesFrom(join(import.meta.dirname, 'site/main.tsx'));
const firstIds = new Set([...firstModules.values()].flatMap(messageIdsIn));

/**
 * Keeps unused messages out of a page. Each module gets the English for the ids that it contains. Every other language is split into
 * two files: the messages of the first load, and the rest.
 */
export const textsByLanguage = {
  name: 'texts by language',
  enforce: 'pre',
  resolveId: (id) => (id.startsWith(prefix) ? `\0${id}` : undefined),
  load(id) {
    if (id.includes('/src/i18n/catalogue'))
      this.error('Importing the catalogue would bundle every language. Use `t` from base/texts.ts instead.');
    if (!id.startsWith(`\0${prefix}`)) return undefined;
    const [, language, part] = id.split(/[/-]/);
    if (!language)
      return `export const loaders = { ${languages
        .filter((each) => each !== 'en')
        .map(loadersOf)
        .join()} };`;
    const texts = Object.entries(translationsOf(language)).filter(([messageId]) => firstIds.has(messageId) === (part === 'first'));
    return `export const translations = ${JSON.stringify(Object.fromEntries(texts))};`;
  },
  transform(source, id) {
    if (!/\.tsx?$/.test(id) || id.endsWith('/base/texts.ts')) return undefined;
    const transformed = withEnglish(firstModules.has(id) ? withTextsBeforeImports(source) : source);
    return transformed === source ? undefined : transformed;
  },
  /** Embeds the notices that `public/load-again.js` shows when no other script can run. */
  transformIndexHtml(page) {
    const notices = [metaOf('upgrading', 'connection.upgradingPage'), metaOf('outdated', 'page.outdatedBrowser')];
    return page.replace('<title>', [...notices, '<title>'].join('\n    '));
  },
};

function messageIdsIn(source) {
  return (source.match(/(?<=['"])\w+(\.\w+)+(?=['"])/g) ?? []).filter((id) => Object.hasOwn(english, id));
}

/** Adds no line break, so that line numbers stay the same. */
function withEnglish(source) {
  const messages = messageIdsIn(source).map((id) => [id, english[id]]);
  if (messages.length === 0) return source;
  return `import { addEnglish } from '/base/texts.ts'; addEnglish(${JSON.stringify(Object.fromEntries(messages))}); ${source}`;
}

/** A lazily loaded module may call `t` in a constant, so its translations must load before it does. */
function withTextsBeforeImports(source) {
  const delayed = source.replaceAll(/\bimport\('\.[^']+'\)/g, 'textsBeforeImport().then(() => $&)');
  return delayed === source ? source : `${delayed}\nimport { loadAllTexts as textsBeforeImport } from '/base/texts.ts';`;
}

/** Returns a `meta` element that contains a message in every language. */
function metaOf(name, messageId) {
  const translations = Object.fromEntries(languages.map((each) => [each, translatorOf(each)(messageId)]));
  return `<meta name="${name}" content='${JSON.stringify(translations).replaceAll("'", '&#39;')}' />`;
}

function loadersOf(language) {
  return `${language}: { first: () => import('${prefix}/${language}-first'), rest: () => import('${prefix}/${language}-rest') }`;
}

/** Returns the source of a module and of everything that it imports statically, by path. */
function sourcesFrom(path, found = new Map()) {
  if (found.has(normalizePath(path))) return found;
  const source = readFileSync(path, 'utf8');
  found.set(normalizePath(path), source);
  for (const [, imported] of source.matchAll(/^(?:import (?!type)|export \{)[^;']*'(\.[^']+\.tsx?)'/gm))
    sourcesFrom(join(dirname(path), imported), found);
  return found;
}
