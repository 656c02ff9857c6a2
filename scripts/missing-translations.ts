// Lists the messages that fall back to English, by language, and exits with 1 if there are any (`npm run translations`). The argument is
// the folder of the catalogue.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { languageNames, type Language, type Texts } from '../src/i18n/text.ts';

const folder = process.argv[2] ?? 'src/i18n/catalogue';
const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));

const messages: { path: string; id: string; message: Texts[string] }[] = [];
for (const path of files.toSorted().map((file) => join(folder, file)))
  for (const texts of Object.values<Texts>(await import(pathToFileURL(path).href)))
    messages.push(...Object.entries(texts).map(([id, message]) => ({ path, id, message })));

const sections = (Object.keys(languageNames) as Language[]).flatMap((language) => {
  const lines = messages.filter(({ message }) => message[language] === undefined).map(({ path, id }) => `  ${path}  ${id}`);
  return lines.length === 0 ? [] : [`${language}: ${lines.length} missing`, ...lines];
});

console.log(sections.join('\n') || 'Every message is translated.');
process.exitCode = sections.length === 0 ? 0 : 1;
