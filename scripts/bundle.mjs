// To find, read and link a thousand small modules takes longer than all else that a start does: so programs load large ones.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build } from 'esbuild';

const common = {
  bundle: true,
  platform: 'node',
  target: 'node20.19',
  logLevel: 'warning',
  // Native code, a large client that few need, and what is there in development alone.
  external: ['@eventstore/db-client', '@node-rs/argon2', 'esbuild', 'lmdb', 'sharp'],
};

/** Returns the paths of all that went into them. */
export async function bundleModules(entryPoints, outdir) {
  const { metafile } = await build({
    ...common,
    entryPoints,
    outdir,
    metafile: true,
    sourcemap: true,
    splitting: true,
    format: 'esm',
    // Packages written for `require`.
    banner: {
      js: "import { createRequire as createRequireOfBundle } from 'node:module'; const require = createRequireOfBundle(import.meta.url);",
    },
    plugins: [ourModules(outdir, 'import.meta.url')],
  });
  return Object.keys(metafile.inputs);
}

/** A program as one script for `bin/run-bundle.js`, since Node 20 keeps no compiled code of modules. Each part still runs only when it is imported. */
export async function bundleScript(entryPoint, outdir) {
  const { outputFiles } = await build({
    ...common,
    entryPoints: [entryPoint],
    write: false,
    format: 'cjs',
    // Code out of V8's cache cannot import. It requires packages, and is given a function for the files of users.
    supported: { 'dynamic-import': false },
    banner: { js: "'use strict'; (function (require, urlOfBundle, importBesideBundle) {" },
    footer: { js: '});' },
    plugins: [ourModules(outdir, 'urlOfBundle', (code) => code.replaceAll(/\bimport\((?!['"])/g, 'importBesideBundle('))],
  });
  mkdirSync(outdir, { recursive: true });
  const [{ text }] = outputFiles;
  writeFileSync(join(outdir, 'script.js'), `/*${hashOf(text)}*/${asAscii(text)}`);
}

const hashOf = (text) => createHash('sha256').update(text).digest('hex').slice(0, 16);

/** One other character would double the script in memory. esbuild leaves them in comments, regular expressions and tagged templates. */
const asAscii = (code) => code.replaceAll(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** In a bundle, the address of our modules stays what it was: they read files beside them. */
function ourModules(outdir, urlOfBundle, alter = (code) => code) {
  const load = ({ path }) => {
    const module = relative(outdir, path);
    if (module.includes('node_modules')) return undefined;
    const address = `new URL(${JSON.stringify(module.replaceAll('\\', '/'))}, ${urlOfBundle}).href`;
    return { contents: alter(readFileSync(path, 'utf8').replaceAll('import.meta.url', address)) };
  };
  return { name: 'our modules', setup: ({ onLoad }) => onLoad({ filter: /\.js$/ }, load) };
}
