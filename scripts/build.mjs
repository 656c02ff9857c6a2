// Compiles src/ to dist/, copies what the compiler leaves behind (SQL, the GraphQL contract, pages), and bundles that for `bin/starling.js`.
// Beside it, web/ becomes dist/web/: the pages that the gateway serves.
import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { build as buildPages } from 'vite';
import { compressPages } from './compress-pages.mjs';
import { copyGraphiql, licensesOf, packagesOf } from './third-party.mjs';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const dist = join(root, 'dist');
const bundle = join(dist, 'bundle');
const copied = new Set(['', '.sql', '.graphql', '.html']);
const tsc = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin', 'tsc');

rmSync(dist, { recursive: true, force: true });
execFileSync(process.execPath, [tsc, '-p', join(root, 'tsconfig.build.json')], { stdio: 'inherit' });
cpSync(join(root, 'src'), dist, { recursive: true, filter: (path) => copied.has(extname(path)) });

writeFileSync(join(dist, 'build.json'), JSON.stringify({ commit: process.env.COMMIT || commitOfSource() }));

const pages = buildPages({ configFile: join(root, 'web', 'vite.config.js'), logLevel: 'warn' }).then(
  () => compressPages(join(dist, 'web')),
  (error) => console.error(String(error)),
);

// To find, read and link a thousand small modules takes longer than all else that a start does: so commands load a few large ones.
const { metafile } = await build({
  metafile: true,
  entryPoints: {
    main: join(dist, 'main.js'),
    embed: join(dist, 'cli', 'embed.js'),
    worker: join(dist, 'cli', 'worker.js'),
    decoder: join(dist, 'media', 'decoder-process.js'),
  },
  outdir: bundle,
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  target: 'node20.19',
  sourcemap: true,
  logLevel: 'warning',
  // Native code, a large client that few need, and what is there in development alone.
  external: ['@eventstore/db-client', '@node-rs/argon2', 'esbuild', 'lmdb', 'sharp'],
  // Packages written for `require`.
  banner: {
    js: "import { createRequire as createRequireOfBundle } from 'node:module'; const require = createRequireOfBundle(import.meta.url);",
  },
  plugins: [{ name: 'files beside modules', setup: findFilesBesideModules }],
});
const ofGraphiql = copyGraphiql(join(root, 'node_modules'), join(dist, 'graphiql'));
const bundled = packagesOf(Object.keys(metafile.inputs).map((path) => resolve(path)));
writeFileSync(join(dist, 'licenses.md'), licensesOf([...bundled, ...ofGraphiql]));
await pages;

/** Empty where the source is no checkout of git. */
function commitOfSource() {
  try {
    return execFileSync('git', ['rev-parse', '--short=7', 'HEAD'], {
      cwd: root,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    }).trim();
  } catch {
    return '';
  }
}

/** In a bundle, the address of our modules stays what it was: they read files beside them. */
function findFilesBesideModules({ onLoad }) {
  onLoad({ filter: /\.js$/ }, ({ path }) => {
    const module = relative(bundle, path);
    if (module.includes('node_modules')) return undefined;
    const address = `new URL(${JSON.stringify(module.replaceAll('\\', '/'))}, import.meta.url).href`;
    return { contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', address) };
  });
}
