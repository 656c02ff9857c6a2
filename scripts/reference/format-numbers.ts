import { readFileSync } from 'node:fs';
import { releasedFormats } from '../../test/released/formats/released.ts';
import { code, table } from './markdown.ts';

// Each release closes the numbers of its stored formats. These pages are written by hand, except for those numbers, which follow from
// test/released/formats.json.

const { events, commands, readModels } = releasedFormats;
const generation = Math.max(...Object.values(events).map((event) => event.generation));
const format = Math.max(...Object.values(commands).map((command) => command.format));
const network = readModels['network']!;
const [schema, ...formerSchemas] = network.schemas.map((name) => `'${name}'`);

const numbers = table(
  ['Number', 'Released', 'Next'],
  [
    row('Event generation', generation),
    row('Message format', format),
    ...Object.entries(readModels).map(([name, { version }]) => row(`Version of the read model ${code(name)}`, version)),
  ],
);

type Replacement = readonly [pattern: RegExp, text: string];

const nextGeneration: Replacement = [/(?<=\bgeneration: )\d+/g, String(generation + 1)];

/** The renderer of each page, by its path from the root of the repository. */
export const pagesWithFormatNumbers = Object.fromEntries([
  updated('docs/contributing/architecture.md', [/^\| Number \| Released \|.*(?:\n\|.*)+/m, numbers]),
  updated('docs/contributing/background-work.md', nextGeneration),
  updated('docs/how-it-works.md', nextGeneration),
  updated(
    'docs/contributing/adding-a-feature.md',
    nextGeneration,
    [/(?<=^ {2}format: )\d+/m, String(format + 1)],
    [/(?<=^-export const tablesVersion = )\d+/m, String(network.version)],
    [/(?<=^\+export const tablesVersion = )\d+/m, String(network.version + 1)],
    [/(?<=^- {2}formerSchemas: \[).*(?=\])/m, formerSchemas.join(', ')],
    [/(?<=^\+ {2}formerSchemas: \[).*(?=\])/m, [...formerSchemas, schema].join(', ')],
  ),
]);

function row(name: string, released: number): string[] {
  return [name, String(released), String(released + 1)];
}

function updated(path: string, ...replacements: readonly Replacement[]): [path: string, render: () => string] {
  function render(): string {
    let page = readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
    for (const [pattern, text] of replacements) {
      if (page.search(pattern) < 0) throw new Error(`${path} no longer contains ${pattern}. Update scripts/reference/format-numbers.ts.`);
      page = page.replace(pattern, text);
    }
    return page;
  }
  return [path, render];
}
