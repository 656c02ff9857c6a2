// Runs the bundled program. To compile it is much of a start, so a command that ended well leaves its compiled code beside the bundle, as Python does.
import { createRequire } from 'node:module';

const bundle = new URL('../dist/bundle/script.js', import.meta.url);
const require = createRequire(bundle);
// An import would load all that these export, streams and promises too.
const fs = require('node:fs');
const args = process.argv.slice(2);

// As from Node 21 on. Without it `pg` loads all of `fetch`, to see where it runs.
globalThis.navigator ??= { userAgent: 'Node.js/20' };

// Help needs few modules, and Node has source maps only for what it loads itself.
const isHelp = !/^[a-z]+$/.test(args[0] ?? '') || args.some((word) => ['help', '--help', '-h'].includes(word));
const run = isHelp || process.sourceMapsEnabled ? undefined : compile();
if (run) run(require, bundle.href, (url) => import(url));
else await import('../dist/bundle/main.js');

/** Undefined where no code is kept and none can be: then the modules are quicker. */
function compile() {
  const source = fs.readFileSync(bundle, 'latin1');
  const file = cacheFile(source);
  const cachedData = attempt(() => fs.readFileSync(file));
  if (cachedData === undefined && !attempt(() => fs.accessSync(bundle, fs.constants.W_OK) ?? true)) return undefined;
  const { Script } = require('node:vm');
  const script = new Script(source, { filename: bundle.href, cachedData });
  if (script.cachedDataRejected !== false) process.once('exit', (code) => code === 0 && attempt(() => keep(script, file)));
  return script.runInThisContext();
}

/** Code fits one bundle, which begins with its hash, and one V8 with its flags. Each command and role runs other parts. */
function cacheFile(source) {
  const roles = args.includes('--roles') ? args[args.indexOf('--roles') + 1] : process.env.STARLING_ROLES;
  const name = [source.slice(2, 18), process.version, require('node:v8').cachedDataVersionTag(), args[0], roles].join('-');
  return new URL(`compiled/${name.replaceAll(/\W/g, '-')}`, bundle);
}

/** Whole or not at all, also after a power cut: V8 does not look for damage. */
function keep(script, file) {
  const unfinished = new URL(`${file.href}.${process.pid}`);
  fs.mkdirSync(new URL('.', file), { recursive: true, mode: 0o755 });
  try {
    fs.writeFileSync(unfinished, script.createCachedData(), { flag: 'wx', flush: true, mode: 0o644 });
    fs.renameSync(unfinished, file);
  } finally {
    fs.rmSync(unfinished, { force: true });
  }
}

/** Where the folder is another's or the disk is full, all works without. */
function attempt(work) {
  try {
    return work();
  } catch {
    return undefined;
  }
}
