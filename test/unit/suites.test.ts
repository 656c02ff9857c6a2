import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sourceFiles } from '../support/source-files.ts';
import { listTestFiles, tagsJourney } from '../support/suites.ts';

const importOf = (path: string): string => `import { start } from '${path}';`;

describe('a test file', () => {
  const fixtures = [
    { path: 'test/support/whole-system.ts', text: importOf('./postgres-template.ts') },
    { path: 'test/support/site.ts', text: importOf('./whole-system.ts') },
  ];
  const placeOf = (path: string, text: string) => listTestFiles([...fixtures, { path, text }])[0];
  const usesSite = importOf('../support/site.ts');

  test('that starts a system, even through another fixture, is not in npm test', () => {
    for (const path of ['test/network/new.test.ts', 'test/unit/new.test.ts', 'test/elsewhere/new.test.ts'])
      expect(placeOf(path, usesSite)).toEqual({ path, suite: 'slow', hasJourney: false });
  });

  test('that embeds Starling is not in npm test, even if a comment mentions the tag', () => {
    const text = `${importOf('../../src/cli/embed.ts')} // { tags: 'journey' }`;
    expect(placeOf('test/network/new.test.ts', text)).toMatchObject({ suite: 'slow', hasJourney: false });
  });

  test.for(["'journey'", "['other', 'journey']"])('joins npm test with the tags %s, and stays in the slow suite', (tags) => {
    const text = `${usesSite}\ntest('works', { tags: ${tags} }, () => {});`;
    expect(placeOf('test/network/new.test.ts', text)).toMatchObject({ suite: 'slow', hasJourney: true });
  });

  test('that starts nothing is a unit test, unless its name says that it is slow', () => {
    const text = "import type { Site } from '../support/site.ts';";
    expect(placeOf('test/network/new.test.ts', text)?.suite).toBe('unit');
    expect(placeOf('test/network/new.slow.test.ts', text)?.suite).toBe('slow');
  });
});

test('every file that looks like a test is in a suite, which takes only test/**/*.test.ts', () => {
  const found = ['src', 'test', 'web', 'client/src', 'bench', 'lab', 'scripts']
    .flatMap((folder) =>
      readdirSync(join(import.meta.dirname, '../..', folder), { recursive: true }).map((name) => `${folder}/${String(name)}`),
    )
    .filter((path) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(path) && !path.includes('/node_modules/'));
  expect(new Set(found)).toEqual(new Set(listTestFiles().map(({ path }) => path)));
});

test('no journey is in a suite that needs more than Node, where npm test would ignore it', () => {
  const files = sourceFiles('test/system', 'test/browser', 'test/cluster', 'test/lab');
  expect(files.filter(({ text }) => tagsJourney(text)).map(({ path }) => path)).toEqual([]);
});

test('every feature has a journey, in a file whose path names the feature', () => {
  /** Features that are a step of another feature's journey. */
  const partOf: Readonly<Record<string, string>> = { outbound: 'rewinds', 'media-per-post': 'post-length' };
  const journeys = listTestFiles().filter(({ hasJourney }) => hasJourney);
  // The parts of federation count as one feature.
  const features = sourceFiles('src/network').flatMap(
    ({ path }) => /^src\/network\/(?:(?!federation\/)[\w-]+\/)?([\w-]+)\/feature\.ts$/.exec(path)?.[1] ?? [],
  );
  expect(features.length).toBeGreaterThan(50);
  expect(features.filter((name) => name !== 'model' && !journeys.some(({ path }) => path.includes(partOf[name] ?? name)))).toEqual([]);
});
