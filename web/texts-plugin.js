import { translationsOf } from '../src/texts/catalogue.ts';
import { languageNames } from '../src/texts/text.ts';

const prefix = 'virtual:texts';
const translated = Object.keys(languageNames).filter((language) => language !== 'en');

/** Cuts the catalogue into one file for each language. A page loads its own, and in English none. */
export const textsByLanguage = {
  name: 'texts by language',
  resolveId: (id) => (id.startsWith(prefix) ? `\0${id}` : undefined),
  load(id) {
    if (id.includes('/src/texts/catalogue')) this.error('A page imports the catalogue in all languages. Use `t` of base/texts.ts.');
    if (!id.startsWith(`\0${prefix}`)) return undefined;
    const [, language] = id.split('/');
    if (language) return `export const translations = ${JSON.stringify(translationsOf(language))};`;
    return `export const loaders = { ${translated.map((each) => `${each}: () => import('${prefix}/${each}')`).join()} };`;
  },
};
