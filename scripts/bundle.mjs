// The programs are bundled, because resolving and linking a thousand small modules takes longer than the rest of startup.
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build } from 'esbuild';

const common = {
  bundle: true,
  platform: 'node',
  target: 'node26',
  logLevel: 'warning',
  // Native modules, and a large and rarely used client.
  external: ['@eventstore/db-client', '@node-rs/argon2', 'lmdb', 'sharp'],
};

/** Returns esbuild's description of the bundled files: for each path, what that file imports. */
export async function bundleModules(entryPoints, outdir) {
  const { metafile } = await build({
    ...common,
    entryPoints,
    outdir,
    metafile: true,
    sourcemap: true,
    splitting: true,
    format: 'esm',
    // CommonJS packages need `require`.
    banner: {
      js: "import { createRequire as createRequireOfBundle } from 'node:module'; const require = createRequireOfBundle(import.meta.url);",
    },
    plugins: [preserveModuleUrls(outdir, 'import.meta.url')],
  });
  return metafile.inputs;
}

/**
 * Bundles a program as a single script for `bin/run-bundle.js`, which caches its compiled code. Modules are still evaluated lazily.
 */
export async function bundleScript(entryPoint, outdir) {
  const { outputFiles } = await build({
    ...common,
    entryPoints: [entryPoint],
    write: false,
    format: 'cjs',
    // Code from V8's cache cannot use `import()`. It loads packages with `require`, and users' files through an injected function.
    supported: { 'dynamic-import': false },
    banner: { js: "'use strict'; (function (require, urlOfBundle, importBesideBundle) {" },
    footer: { js: '});' },
    plugins: [preserveModuleUrls(outdir, 'urlOfBundle', (code) => code.replaceAll(/\bimport\((?!['"])/g, 'importBesideBundle('))],
  });
  mkdirSync(outdir, { recursive: true });
  const [{ text }] = outputFiles;
  writeFileSync(join(outdir, 'script.js'), `/*${hashOf(text)}*/${asAscii(text)}`);
}

const hashOf = (text) => createHash('sha256').update(text).digest('hex').slice(0, 16);

/**
 * One non-ASCII character would double the script's size in memory. esbuild leaves them in comments, regular expressions and tagged
 * templates.
 */
const asAscii = (code) => code.replaceAll(/[\u0080-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Preserves each module's original `import.meta.url`, because modules read files relative to it. */
function preserveModuleUrls(outdir, urlOfBundle, alter = (code) => code) {
  const load = ({ path }) => {
    const module = relative(outdir, path);
    if (module.includes('node_modules')) return undefined;
    const address = `new URL(${JSON.stringify(module.replaceAll('\\', '/'))}, ${urlOfBundle}).href`;
    return { contents: alter(readFileSync(path, 'utf8').replaceAll('import.meta.url', address)) };
  };
  return { name: 'preserve module URLs', setup: ({ onLoad }) => onLoad({ filter: /\.js$/ }, load) };
}
