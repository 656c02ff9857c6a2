import { expect, test } from 'vitest';
import {
  anchorsOf,
  brokenLinks,
  brokenReferences,
  findFiles,
  findPages,
  missingPaths,
  reachablePages,
  readPage,
} from '../support/page-links.ts';

const pages = findPages();

test.each(pages)('%s has no broken links', (page) => {
  expect(brokenLinks(page)).toEqual([]);
});

// The changelog also names files that have been removed.
test.each(pages.filter((page) => page !== 'CHANGELOG.md'))('%s names only files that exist', (page) => {
  expect(missingPaths(readPage(page))).toEqual([]);
});

test('every page is reachable from the index of the manual', () => {
  const reachable = reachablePages('docs/README.md');
  expect(pages).toContain('web/README.md');
  expect(pages.filter((page) => !reachable.has(page))).toEqual([]);
});

test('the pages and sections that errors, --help, alerts and comments name exist', () => {
  const files = ['.ci', 'bin', 'deploy', 'docker', 'examples', 'lab', 'src'].flatMap((folder) => findFiles(folder));
  expect(files.flatMap((file) => brokenReferences(readPage(file)).map((reference) => `${file}: ${reference}`))).toEqual([]);
});

test('the reference check detects missing pages and sections', () => {
  const text = 'See docs/missing.md, "Glossary" in docs/glossary.md, and "Missing" in docs/glossary.md.';
  expect(brokenReferences(text)).toEqual(['docs/missing.md', '"Missing" in docs/glossary.md']);
});

test('the link check detects missing files and headings', () => {
  const text = '[a](glossary.md#glossary) [b](missing.md) [c](glossary.md#missing) [d](#missing) [e](https://example.org)';
  expect(brokenLinks('docs/README.md', text)).toEqual(['missing.md', 'glossary.md#missing', '#missing']);
});

test('anchors number repeated headings and ignore comments in code blocks', () => {
  const text = '# 1. Use `npm`\n## [Fixed](a.md)\n```sh\n# comment\n```\n## Fixed';
  expect([...anchorsOf(text)]).toEqual(['1-use-npm', 'fixed', 'fixed-1']);
});
