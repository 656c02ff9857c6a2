// Bundles web/graphiql into dist/graphiql. This takes as long as the rest of the site and rarely changes, so the last result is reused.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build } from 'vite';
import { hashOfPaths } from './built-from.mjs';
import { watchPackagesOfPages } from './shipped-packages.mjs';

/** npm's own lock file in node_modules says what is installed, which may be older than what package-lock.json says. */
const sources = [
  'web/graphiql',
  'scripts/build-graphiql.mjs',
  'scripts/shipped-packages.mjs',
  'package-lock.json',
  'node_modules/.package-lock.json',
];

/** Monaco imports its own copies of these dependencies, so the bundler does not see their packages or licenses. */
const embedded = ['node_modules/dompurify', 'node_modules/marked'];

/** Returns the names of the packages that the page imports, and the folders of all that it contains. */
export async function buildGraphiql(root) {
  const cache = join(root, '.cache', 'graphiql');
  const pages = join(cache, 'pages');
  const record = join(cache, `${hashOfPaths(sources.filter((path) => existsSync(join(root, path))))}.json`);
  if (!existsSync(record)) {
    rmSync(cache, { recursive: true, force: true });
    mkdirSync(cache, { recursive: true });
    const source = join(root, 'web', 'graphiql');
    const { plugin, packages } = watchPackagesOfPages(root, source);
    await build({
      configFile: join(source, 'vite.config.js'),
      logLevel: 'warn',
      build: { outDir: pages },
      plugins: [plugin],
      worker: { plugins: () => [plugin] },
    });
    // The record comes last, so an interrupted build is repeated.
    writeFileSync(record, JSON.stringify({ ...packages, folders: [...new Set(packages.folders)].map((folder) => relative(root, folder)) }));
  }
  cpSync(pages, join(root, 'dist', 'graphiql'), { recursive: true });
  const { names, folders } = JSON.parse(readFileSync(record, 'utf8'));
  return { names, folders: [...folders, ...embedded].map((folder) => join(root, folder)) };
}
