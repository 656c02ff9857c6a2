// The `postpack` script. It removes the bundled dependencies from the manifest in the tarball that `npm pack` has just written. npm can
// only pack the checkout's own package.json, and editing that for the duration would leave it changed after an interruption.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { create, extract } from 'tar';

const { env } = process;
if (env.npm_config_dry_run === 'true') process.exit();

const tarball = resolve(env.INIT_CWD, env.npm_config_pack_destination ?? '.', `${env.npm_package_name}-${env.npm_package_version}.tgz`);
const partial = `${tarball}.partial`;
const folder = mkdtempSync(join(tmpdir(), 'starling-pack-'));
try {
  const entries = [];
  await extract({ file: tarball, cwd: folder, onEntry: (entry) => void entries.push(entry) });
  execFileSync(process.execPath, [join(import.meta.dirname, 'omit-bundled.mjs')], { cwd: join(folder, 'package') });
  // npm gives every file the same fixed time, so that packing is reproducible.
  const options = { file: partial, cwd: folder, portable: true, gzip: { level: 9 }, mtime: entries[0].mtime };
  const paths = entries.map(({ path }) => path);
  await create(options, paths);
  renameSync(partial, tarball);
} finally {
  for (const path of [folder, partial]) rmSync(path, { recursive: true, force: true });
}
