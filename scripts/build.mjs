// Compiles src/ to dist/, copies the SQL, GraphQL and HTML files, and bundles the result for `bin/starling.js`. Also builds the web client
// from web/ into dist/web/, and the package starling-client into client/dist/.
import { execFileSync } from 'node:child_process';
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build as buildPages } from 'vite';
import { buildGraphiql } from './build-graphiql.mjs';
import { commitOfSource, hashOfSource, isBuilt, recordBuild } from './built-from.mjs';
import { bundleModules, bundleScript } from './bundle.mjs';
import { compressPages } from './compress-pages.mjs';
import { describePackages, packagesOfServer, watchPackagesOfPages } from './shipped-packages.mjs';
import { licensesOf } from './third-party.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const dist = join(root, 'dist');
const bundle = join(dist, 'bundle');
const copied = new Set(['', '.sql', '.graphql', '.html']);
const tsc = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin', 'tsc');

// In a checkout, `npx starling` runs the `prepare` script. Rebuilding would delete the files of a running server.
if (process.env.npm_command === 'exec' && process.env.npm_lifecycle_event === 'prepare' && isBuilt()) process.exit();

const source = hashOfSource();
rmSync(dist, { recursive: true, force: true });
// `npm run check` and `npm test` check the types.
execFileSync(process.execPath, [tsc, '--noCheck', '-p', join(root, 'tsconfig.build.json')], { stdio: 'inherit' });
cpSync(join(root, 'src'), dist, { recursive: true, filter: (path) => copied.has(extname(path)) });

rmSync(join(root, 'client', 'dist'), { recursive: true, force: true });
execFileSync(process.execPath, [tsc, '--noCheck', '-p', join(root, 'client')], { stdio: 'inherit' });

writeFileSync(join(dist, 'build.json'), JSON.stringify({ commit: commitOfSource() }));

const site = watchPackagesOfPages(root, join(root, 'web'));
const pages = buildPages({ configFile: join(root, 'web', 'vite.config.js'), logLevel: 'warn', plugins: [site.plugin] }).then(() =>
  compressPages(join(dist, 'web')),
);

const main = join(dist, 'main.js');
const programs = {
  main,
  embed: join(dist, 'cli', 'embed.js'),
  worker: join(dist, 'cli', 'worker.js'),
  importer: join(dist, 'import', 'member', 'reader-process.js'),
  background: join(dist, 'operations', 'runtime', 'background-process.js'),
  decoder: join(dist, 'media', 'decoder-process.js'),
};
const [inputs] = await Promise.all([bundleModules(programs, bundle), bundleScript(main, bundle), pages]);
const parts = [packagesOfServer(inputs, root), site.packages, await buildGraphiql(root)];
writeFileSync(join(dist, 'licenses.md'), licensesOf(parts.flatMap(({ folders }) => folders)));
writeFileSync(join(dist, 'packages.json'), describePackages(parts));
recordBuild(source);
