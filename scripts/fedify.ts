// Installs Fedify, the ActivityPub library that the federation tests run against, into node_modules/.cache. It is not in package.json,
// because few tests need it, and it depends on older versions of OpenTelemetry than Starling does.

import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const source = fileURLToPath(new URL('fedify', import.meta.url));
const folder = fileURLToPath(new URL('../node_modules/.cache/fedify', import.meta.url));

const isInstalled = (name: string): boolean =>
  existsSync(join(folder, name)) && readFileSync(join(folder, name)).equals(readFileSync(join(source, name)));

/** The folder appears only when it is complete, so an interrupted installation is repeated. */
function install(): void {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(dirname(folder), { recursive: true });
  const work = mkdtempSync(`${folder}-`);
  try {
    cpSync(source, work, { recursive: true });
    const flags = ['--prefer-offline', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];
    execFileSync('npm', ['ci', '--prefix', work, ...flags], { cwd: work, timeout: 300_000, stdio: ['ignore', 'ignore', 'pipe'] });
    renameSync(work, folder);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

try {
  if (!readdirSync(source).every(isInstalled)) install();
} catch (error) {
  console.error(`Fedify could not be installed, so its tests will be skipped: ${String(error)}`);
}
