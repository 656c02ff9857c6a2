// Ensures that the tests have a nats-server. If none is recent enough, this downloads Debian's newest package from the machine's configured
// mirror and unpacks it into node_modules/.cache. It installs nothing and does not change apt's sources. To test another version, set
// STARLING_NATS_SERVER=/path/to/nats-server.
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findNatsServer, natsServerCache } from '../src/operations/cluster/nats-server-binary.ts';
import { versionMin, versionMinReplicated } from '../src/events/jetstream/server-version.ts';

/** Stable Debian releases do not get newer versions. */
const suite = 'testing';

const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg';

function main(): void {
  const isChosen = Boolean(process.env['STARLING_NATS_SERVER']);
  const found = findNatsServer(process.env, isChosen ? versionMin : versionMinReplicated);
  if ('path' in found) return;
  if (isChosen) return fail(found.problem);
  console.log(`nats-server: ${found.problem}; fetching Debian's newest package ...`);
  try {
    fetchPackage(mirror());
  } catch (cause) {
    return fail(`${found.problem}, and Debian's package could not be fetched: ${cause instanceof Error ? cause.message : String(cause)}`);
  }
  const fetched = findNatsServer(process.env);
  if ('problem' in fetched) return fail(fetched.problem);
  console.log(`nats-server: ready in ${fetched.path}`);
}

/** Returns the machine's Debian mirror. `--print-uris` works even if no package list was ever downloaded. */
function mirror(): string {
  const release = existsSync('/etc/os-release') ? readFileSync('/etc/os-release', 'utf8') : '';
  const own = /^VERSION_CODENAME="?(\w+)/m.exec(release)?.[1];
  if (!/^ID="?debian/m.test(release) || own === undefined) throw new Error('this machine does not run Debian');
  const uri = new RegExp(`^'([^']+)/dists/${own}/InRelease'`, 'm').exec(run('apt-get', ['--print-uris', 'update']))?.[1];
  if (uri === undefined) throw new Error(`apt has no mirror for Debian ${own}`);
  return uri;
}

/** Uses private directories for apt's lists and cache, so it does not need root. apt verifies the archive's signature. */
function fetchPackage(uri: string): void {
  mkdirSync(natsServerCache, { recursive: true });
  const work = mkdtempSync(join(natsServerCache, 'fetching-'));
  try {
    for (const folder of ['lists/partial', 'cache/archives/partial']) mkdirSync(join(work, folder), { recursive: true });
    const signed = existsSync(keyring) ? ` [signed-by=${keyring}]` : '';
    writeFileSync(join(work, 'sources.list'), `deb${signed} ${uri} ${suite} main\n`);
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
    run('apt-get', [...options, 'download', 'nats-server'], work);
    const file = readdirSync(work).find((name) => name.endsWith('.deb'));
    if (file === undefined) throw new Error('apt-get download produced no package');
    run('dpkg-deb', ['-x', join(work, file), join(work, 'package')]);
    chmodSync(join(work, 'package/usr/sbin/nats-server'), 0o755);
    renameSync(join(work, 'package/usr/sbin/nats-server'), join(natsServerCache, 'nats-server'));
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}

function run(command: string, args: string[], cwd?: string): string {
  try {
    return execFileSync(command, args, { cwd, encoding: 'utf8', timeout: 180_000, stdio: ['ignore', 'pipe', 'pipe'] });
  } catch (cause) {
    const stderr = cause instanceof Error && 'stderr' in cause ? ((cause.stderr as string | null) ?? '').trim() : '';
    throw new Error(`${command} failed: ${stderr || String(cause)}`, { cause });
  }
}

function fail(problem: string): void {
  console.error(`
Cluster tests need nats-server ${versionMinReplicated} or later, and single-server tests need ${versionMin}: ${problem}.
Ways to get it:
  - your system's package, if it is new enough
  - a release from the NATS project, unpacked to a folder on PATH
  - a binary anywhere else, named by STARLING_NATS_SERVER=/path/to/nats-server
`);
  if (process.argv.includes('--optional')) console.error('Continuing without it: the tests that need NATS will be skipped.');
  else process.exitCode = 1;
}

main();
