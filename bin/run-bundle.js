// Runs the bundled program. Compilation is a large part of startup, so a successful command saves V8's code cache next to the bundle.
import { createRequire } from 'node:module';
import { isMemoryScarce, isSmallMachine } from './small-machine.js';

const bundle = new URL('../dist/bundle/script.js', import.meta.url);
const require = createRequire(bundle);
// An ES import would eagerly load all exports, including streams and promises.
const fs = require('node:fs');
const args = process.argv.slice(2);

if (isMemoryScarce) {
  require('node:v8').setFlagsFromString('--optimize-for-size');
  // A small buffer keeps its whole pool alive, which by default has 64 KB.
  Buffer.poolSize = 8 * 1024;
}

// Use the ES modules for help, which needs few of them, and for source maps, which work only for code that Node loads itself.
// A small machine uses them too, because the script keeps the whole program in memory, which costs a command 30 MB.
const isHelp = !/^[a-z]+$/.test(args[0] ?? '') || args.some((word) => ['help', '--help', '-h'].includes(word));
const run = isHelp || isSmallMachine || process.sourceMapsEnabled ? undefined : compile();
if (run) run(require, bundle.href, (url) => import(url));
else await import('../dist/bundle/main.js');

/** Returns undefined if there is no code cache and none can be written, because the ES modules then load faster. */
function compile() {
  const source = fs.readFileSync(bundle, 'latin1');
  const file = cacheFile(source);
  const cachedData = attempt(() => fs.readFileSync(file));
  if (cachedData === undefined && !attempt(() => fs.accessSync(bundle, fs.constants.W_OK) ?? true)) return undefined;
  const { Script } = require('node:vm');
  const script = new Script(source, { filename: bundle.href, cachedData });
  if (script.cachedDataRejected !== false) process.once('exit', (code) => code === 0 && attempt(() => saveCache(script, file)));
  return script.runInThisContext();
}

/**
 * The cache is specific to the bundle (which starts with its hash), the V8 version and flags, and the command and roles, which run
 * different code.
 */
function cacheFile(source) {
  const roles = args.includes('--roles') ? args[args.indexOf('--roles') + 1] : process.env.STARLING_ROLES;
  const name = [source.slice(2, 18), process.version, require('node:v8').cachedDataVersionTag(), args[0], roles].join('-');
  return new URL(`compiled/${name.replaceAll(/\W/g, '-')}`, bundle);
}

/** Writes atomically and durably, because V8 does not detect a corrupt cache. */
function saveCache(script, file) {
  const unfinished = new URL(`${file.href}.${process.pid}`);
  fs.mkdirSync(new URL('.', file), { recursive: true, mode: 0o755 });
  try {
    fs.writeFileSync(unfinished, script.createCachedData(), { flag: 'wx', flush: true, mode: 0o644 });
    fs.renameSync(unfinished, file);
  } finally {
    fs.rmSync(unfinished, { force: true });
  }
}

/** The cache is optional, so errors such as a read-only folder or a full disk are ignored. */
function attempt(work) {
  try {
    return work();
  } catch {
    return undefined;
  }
}
