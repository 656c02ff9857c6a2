import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { codeBlocksOf, runShell } from '../../support/code-blocks.ts';
import { readPage } from '../../support/page-links.ts';
import { startStarling } from '../../support/starling-process.ts';
import { tempDir } from '../../support/temp-dir.ts';

// test/unit/docs.test.ts compares the page's excerpts with the source.

const page = readPage('docs/how-it-works.md');

test('"How Starling works" shows what its commands print', async () => {
  const [data, folder] = [await tempDir('pins'), await tempDir('upcast')];
  const starling = await startStarling({ dataDirectory: data, args: ['--cores', '1'] });
  onTestFinished(async () => void (await starling.stop()));
  const [start, ...blocks] = codeBlocksOf(page.slice(page.indexOf('## Start a site')));
  expect(start?.code).toBe('npx starling start --data data-pins\n');
  const upcaster = blocks.find(({ introduction }) => introduction.includes('`upcast.ts`'))!;
  await writeFile(join(folder, 'upcast.mts'), upcaster.code.replaceAll('./src', resolve('src')));

  // The blocks share variables, so they run in one shell. The JSON block shows the bytes in the log's file.
  const printStoredCommit = `grep -aohr '\\[1,"user-[^]]*\\],\\[\\["PostPinned[^]]*\\]\\]\\]' data-pins/log | sort -u\n`;
  const script = blocks
    .map(({ language, code }) => ({ sh: code, json: printStoredCommit })[language] ?? '')
    .join('')
    .replaceAll('npx starling', 'node bin/starling.js')
    .replaceAll('upcast.ts', join(folder, 'upcast.mts'))
    .replaceAll('localhost:8080', starling.url)
    .replaceAll('data-pins', data);
  const shown = blocks.flatMap(({ language, code }) => (language === 'text' || language === 'json' ? code : [])).join('');

  // The last line is the upcaster's output, which has fixed ids.
  const [expected, actual] = [shown.trim(), await runShell(script)].map((output) => output.split(/\n(?=.*$)/));
  const parts = numberValues(expected![0]!).split('…\n');
  const pattern = parts.map((part) => part.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('(?:.*\n)*');
  expect(numberValues(actual![0]!)).toMatch(new RegExp(`^${pattern}$`));
  expect(actual![1]).toBe(expected![1]);
});

/** Numbers the values that differ between runs, so that the test still notices whether two of them are equal. */
function numberValues(output: string): string {
  const ids = /[\w-]{42}|[\da-f]{8}-[\da-f-]{27}|(?<=command ")[\w-]{22}|(?<=",")[\w-]{11}(?="\])/;
  const numbers = /[\d-]{10}T[\d:.]{12}Z|\d+,\d{13}|(?<=^commit |"place":")\d+/;
  const seen = new Map<string, number>();
  return output.replaceAll(new RegExp(`${ids.source}|${numbers.source}`, 'gm'), (value) => {
    if (!seen.has(value)) seen.set(value, seen.size);
    return `<${seen.get(value)}>`;
  });
}
