import { expect, test } from 'vitest';
import { areas, importCycles } from '../../support/import-order.ts';
import { importsOf, sourceFiles, type SourceFile } from '../../support/source-files.ts';

const featureAreas = areas.slice(areas.indexOf('instance'));
const site = ['navigation', 'model', 'components', ...featureAreas, 'app', 'main.tsx'].map((name) => `site/${name}`);

/** One order for each page. A folder may import itself and the folders before it. */
const orders = [
  ['base', 'ui', ...site],
  ['base', 'ui', 'dashboard'],
];

const files = sourceFiles('web');

function violationsIn(file: SourceFile): string[] {
  const rank = (order: readonly string[], path: string) => order.findIndex((folder) => `${path}/`.startsWith(`web/${folder}/`));
  const order = orders.find((each) => rank(each, file.path) >= 0);
  if (!order) return [`${file.path} belongs to no layer`];
  const allowed = order.slice(0, rank(order, file.path) + 1);
  return importsOf(file)
    .filter(({ target }) => target?.startsWith('web/') && rank(allowed, target) < 0)
    .map(({ target, line }) => `${file.path}:${line} imports ${target}`);
}

test('imports between the folders of the site point one way', () => {
  expect(files.flatMap(violationsIn)).toEqual([]);
});

test.for([
  { path: 'web/site/model/x.ts', text: "import type { Y } from '../content/posts/y.ts';" },
  { path: 'web/site/graph/blocks/x.ts', text: "await import('../../feeds/lists/y.ts');" },
  { path: 'web/dashboard/x.ts', text: "import '../site/model/y.ts';" },
  { path: 'web/site/views/x.ts', text: '' },
])('a violation in $path is reported', (file) => {
  expect(violationsIn(file)).toHaveLength(1);
});

test('the site has no import cycles', () => {
  expect(importCycles(files)).toEqual([]);
});

test('each feature folder is named after a feature of the server', () => {
  // The website does not repeat federation's layers.
  const featureOf = ({ path }: SourceFile) =>
    path
      .replace(/federation\/(stores|activities)\//, 'federation/')
      .split('/')
      .slice(2, 4)
      .join('/');
  const serverFeatures = new Set(sourceFiles('src/network').map(featureOf));
  const siteFeatures = new Set(
    sourceFiles('web/site')
      .filter(({ path }) => featureAreas.includes(path.split('/')[2]!))
      .map(featureOf),
  );
  expect([...siteFeatures].filter((feature) => !serverFeatures.has(feature))).toEqual([]);
});
