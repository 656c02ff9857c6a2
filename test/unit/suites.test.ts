import { describe, expect, test } from 'vitest';
import { sourceFiles } from '../support/source-files.ts';
import { listTestFiles } from '../support/suites.ts';

describe('a test file', () => {
  const fixtures = [
    { path: 'test/support/whole-system.ts', text: "import { copy } from './postgres-template.ts';" },
    { path: 'test/support/site.ts', text: "import { start } from './whole-system.ts';" },
  ];
  const placeOf = (path: string, text: string) => listTestFiles([...fixtures, { path, text }])[0];
  const usesSite = "import { useSite } from '../support/site.ts';";

  test('that starts a system, even through another fixture, is not in npm test', () => {
    for (const path of ['test/network/new.test.ts', 'test/unit/new.test.ts', 'test/elsewhere/new.test.ts'])
      expect(placeOf(path, usesSite)).toEqual({ path, suite: 'slow', hasJourney: false });
  });

  test('joins npm test by tagging a journey, and stays in the slow suite', () => {
    const text = `${usesSite}\ntest('works', { tags: 'journey' }, () => {});`;
    expect(placeOf('test/network/new.test.ts', text)).toMatchObject({ suite: 'slow', hasJourney: true });
  });

  test('that starts nothing is a unit test, unless its name says that it is slow', () => {
    const text = "import type { Site } from '../support/site.ts';";
    expect(placeOf('test/network/new.test.ts', text)?.suite).toBe('unit');
    expect(placeOf('test/network/new.slow.test.ts', text)?.suite).toBe('slow');
  });
});

test('every feature has a journey, in a file whose path names the feature', () => {
  /** Features that are a step of another feature's journey. */
  const partOf: Readonly<Record<string, string>> = { outbound: 'rewinds' };
  const journeys = listTestFiles().filter(({ hasJourney }) => hasJourney);
  // The parts of federation count as one feature.
  const features = sourceFiles('src/network').flatMap(
    ({ path }) => /^src\/network\/(?:(?!federation\/)[\w-]+\/)?([\w-]+)\/feature\.ts$/.exec(path)?.[1] ?? [],
  );
  expect(features.length).toBeGreaterThan(50);
  expect(features.filter((name) => name !== 'model' && !journeys.some(({ path }) => path.includes(partOf[name] ?? name)))).toEqual([]);
});
