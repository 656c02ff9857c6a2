import { importsOf, sourceFiles, withoutComments, type SourceFile } from './source-files.ts';

// Decides which suite runs a test file. docs/contributing/testing.md describes the suites.

/** These suites have a folder each. */
const folderSuites = ['system', 'browser', 'cluster', 'containers', 'lab'] as const;
export type Suite = 'unit' | 'slow' | (typeof folderSuites)[number];

export interface TestFile {
  /** From the root of the repository. */
  readonly path: string;
  readonly suite: Suite;
  /** Whether `npm test` runs some of its tests, although the file belongs to the slow suite. */
  readonly hasJourney: boolean;
}

/** A test that starts PostgreSQL, a whole system or a Starling process imports one of these, or a fixture that does. */
const starters = [
  'test/support/postgres-template.ts',
  'test/support/starling-process.ts',
  'src/cli/embed.ts',
  'src/operations/run-node.ts',
  'src/node/launch.ts',
];

const journeyTag = /\btags: (?:\[[^\]]*)?'journey'/;

/** Lists every test file. `sources` are all files in `test/`, because a test can start a system through any of them. */
export function listTestFiles(sources: readonly SourceFile[] = sourceFiles('test')): TestFile[] {
  const startsSystem = findImporters(sources, starters);
  return sources
    .filter(({ path }) => path.endsWith('.test.ts'))
    .map(({ path, text }) => {
      const isQuick = /^test\/(unit|network|api)\//.test(path) && !path.endsWith('.slow.test.ts') && !startsSystem.has(path);
      const suite = folderSuites.find((name) => path.startsWith(`test/${name}/`)) ?? (isQuick ? 'unit' : 'slow');
      return { path, suite, hasJourney: suite === 'slow' && tagsJourney(text) };
    });
}

export function tagsJourney(text: string): boolean {
  return text.includes('journey') && journeyTag.test(withoutComments(text));
}

/** Whether a test with these tags was collected by `npm test` only because its file has a journey. */
export function isOutsideJourneys(project: string | undefined, tags: readonly string[] = []): boolean {
  return project === 'journeys' && !tags.includes('journey');
}

/** Returns `targets`, and the files that import one of them, directly or through others. */
function findImporters(sources: readonly SourceFile[], targets: readonly string[]): Set<string> {
  const imports = sources.map(({ path, text }) => {
    const withoutTypes = text.replace(/^import type [^;]+;/gm, '');
    return { path, targets: new Set(importsOf({ path, text: withoutTypes }).map(({ target }) => target)) };
  });
  // The loop also visits the files that it adds.
  const found = new Set(targets);
  for (const target of found) for (const file of imports) if (file.targets.has(target)) found.add(file.path);
  return found;
}
