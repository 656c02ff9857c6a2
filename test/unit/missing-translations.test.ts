import { spawnSync } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { catalogue, translationsOf, translatorOf } from '../../src/i18n/catalogue.ts';
import { fill, type Language, type Texts } from '../../src/i18n/text.ts';
import { tempDir } from '../support/temp-dir.ts';

const texts = {
  'example.eggs': { en: { one: '{count} egg', other: '{count} eggs' }, de: { one: '{count} Ei', other: '{count} Eier' } },
} as const satisfies Texts;

/** Returns how readers of a language see the example for 0, 1 and 2. */
function eggsIn(language: Language): string[] {
  Object.assign(catalogue, texts);
  onTestFinished(() => void Reflect.deleteProperty(catalogue, 'example.eggs'));
  const t = translatorOf(language) as (id: string, values: object) => string;
  return [0, 1, 2].map((count) => t('example.eggs', { count }));
}

test.for(['es', 'fr', 'ja', 'ar'] as const)('a message that lacks %s is shown in English, with English plural rules', (language) => {
  expect(eggsIn(language)).toEqual(['0 eggs', '1 egg', '2 eggs']);
  expect(translationsOf(language)).not.toHaveProperty(['example.eggs']);
});

test('a message that lacks some languages is still translated into the others', () => {
  expect(eggsIn('de')).toEqual(['0 Eier', '1 Ei', '2 Eier']);
});

test('a username in an untranslated message keeps its direction on a right-to-left page', () => {
  expect(fill('ar', undefined, '@{name} replied', { name: 'ada' }).join('')).toBe('\u2068@ada\u2069 replied');
});

test('`npm run translations` lists the missing translations, and fails only if there are any', async () => {
  const folder = await tempDir('translations');
  const write = (file: string, messages: Texts) => writeFile(join(folder, file), `export const texts = ${JSON.stringify(messages)};`);
  const list = () => spawnSync('npm', ['run', '--silent', 'translations', '--', folder], { encoding: 'utf8' });
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
  const some = { en: 'Nest', de: 'Nest', es: 'Nido', fr: 'Nid' };
  await write('nests.ts', { 'nests.nest': { ...some, ja: '巣', ar: 'عش' } });
  expect(list()).toMatchObject({ status: 0, stdout: 'Every message is translated.\n' });

  await mkdir(join(folder, 'server'));
  await write('server/errors.ts', { 'error.first': some, 'error.second': { ...some, ja: '巣' } });
  const file = join(folder, 'server/errors.ts');
  const lines = ['ja: 1 missing', `  ${file}  error.first`, 'ar: 2 missing', `  ${file}  error.first`, `  ${file}  error.second`];
  expect(list()).toMatchObject({ status: 1, stdout: `${lines.join('\n')}\n` });
});
