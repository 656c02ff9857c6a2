import { expect, test } from 'vitest';
import { referencePages } from '../../scripts/reference/pages.ts';
import { chart } from '../../bench/chart.ts';
import type { Run } from '../../bench/harness.ts';
import { allResults } from '../../bench/results-page.ts';
import { translationsOf } from '../../src/i18n/catalogue.ts';
import { codeBlocksOf } from '../support/code-blocks.ts';
import { findPages, readPage } from '../support/page-links.ts';

// Checks that the documentation matches the code.

test.each(Object.entries(referencePages))('%s is up to date (run "npm run generate" if not)', async (path, write) => {
  expect(readPage(path)).toBe(await write());
});

test.each(['docs/how-it-works.md', 'docs/contributing/other-applications.md'])('the excerpts in %s match the source', (page) => {
  const excerpts = codeBlocksOf(readPage(page)).filter(
    ({ language, introduction }) => language === 'ts' && !introduction.includes('Save it'),
  );
  expect(excerpts).not.toEqual([]);
  for (const { introduction, code } of excerpts)
    expect(readPage(/`(src\/.+?)`/.exec(introduction)?.[1] ?? 'examples/chess-club/club.ts')).toContain(code.trimEnd());
});

test('the benchmark table and chart match the latest results', () => {
  const { runs } = JSON.parse(readPage('bench/results/results.json')) as { runs: Run[] };
  expect(readPage('bench/results/results.md')).toBe(allResults(runs));
  expect(readPage('bench/results/results.svg')).toBe(chart(runs));
});

test.each(findPages('docs/using'))('%s quotes in bold only labels that the website has', (page) => {
  const labels = new Set(Object.values(translationsOf('en')));
  const quoted = [...readPage(page).matchAll(/\*\*(.+?)\*\*/g)].flatMap(([, path]) => path!.split(' → '));
  expect(quoted.filter((label) => !labels.has(label))).toEqual([]);
});
