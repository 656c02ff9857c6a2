import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Stable Debian releases do not get newer versions. */
const suite = 'testing';

const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg';

/**
 * Unpacks Debian's newest packages below `cache`, and lets `keep` move out what it needs.
 * Uses private directories for apt's lists and cache, so it does not need root. apt verifies the archive's signature.
 */
export function fetchPackages(names: readonly string[], cache: string, keep: (unpacked: string) => void): void {
  mkdirSync(cache, { recursive: true });
  const work = mkdtempSync(join(cache, 'fetching-'));
  try {
    for (const folder of ['lists/partial', 'cache/archives/partial']) mkdirSync(join(work, folder), { recursive: true });
    const signed = existsSync(keyring) ? ` [signed-by=${keyring}]` : '';
    writeFileSync(join(work, 'sources.list'), `deb${signed} ${mirror()} ${suite} main\n`);
    const own = {
      'Dir::Etc::SourceList': join(work, 'sources.list'),
      'Dir::Etc::SourceParts': '-',
      'Dir::State::Lists': join(work, 'lists'),
      'Dir::Cache': join(work, 'cache'),
      'Acquire::Languages': 'none',
      'Acquire::IndexTargets::deb::DEP-11::DefaultEnabled': 'false',
      'Acquire::Retries': '3',
      // The user who runs this owns the folders. apt's own user could not read them.
      'APT::Sandbox::User': '',
      'APT::Update::Post-Invoke-Success': '',
    };
    const options = Object.entries(own).flatMap(([name, value]) => ['-o', `${name}=${value}`]);
    run('apt-get', [...options, 'update'], work);
    run('apt-get', [...options, 'download', ...names], work);
    for (const file of readdirSync(work).filter((name) => name.endsWith('.deb')))
      run('dpkg-deb', ['-x', join(work, file), join(work, 'package')]);
    keep(join(work, 'package'));
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

/** Returns the machine's Debian mirror. `--print-uris` works even if no package list was ever downloaded. */
export function mirror(): string {
  const release = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
  const own = /^VERSION_CODENAME="?(\w+)/m.exec(release)?.[1];
  if (!/^ID="?debian/m.test(release) || own === undefined) throw new Error('this machine does not run Debian');
  const uri = new RegExp(`^'([^']+)/dists/${own}/InRelease'`, 'm').exec(run('apt-get', ['--print-uris', 'update']))?.[1];
  if (uri === undefined) throw new Error(`apt has no mirror for Debian ${own}`);
  return uri;
}

function run(command: string, args: string[], cwd?: string): string {
  try {
    return execFileSync(command, args, { cwd, encoding: 'utf8', timeout: 180_000, stdio: ['ignore', 'pipe', 'pipe'] });
  } catch (cause) {
    const stderr = cause instanceof Error && 'stderr' in cause ? ((cause.stderr as string | null) ?? '').trim() : '';
    throw new Error(`${command} failed: ${stderr || String(cause)}`, { cause });
  }
}
