import { execFileSync } from 'node:child_process';
import { accessSync, constants } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isOlder, versionMinReplicated } from '../../events/jetstream/server-version.ts';

const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..', '..');
export const natsServerCache = join(root, 'node_modules', '.cache', 'starling', 'nats-server');

/** Finds a recent enough nats-server. Tries STARLING_NATS_SERVER, then PATH, then the copy that the tests downloaded. */
export function findNatsServer(environment: NodeJS.ProcessEnv, versionMin = versionMinReplicated): { path: string } | { problem: string } {
  const chosen = environment['STARLING_NATS_SERVER'];
  if (chosen) return check(chosen, `STARLING_NATS_SERVER=${chosen}`, versionMin);
  const folders = [...(environment['PATH'] ?? '').split(delimiter).filter(Boolean), natsServerCache];
  const problems: string[] = [];
  for (const path of folders.map((folder) => join(folder, 'nats-server'))) {
    if (!isExecutable(path)) continue;
    const found = check(path, path, versionMin);
    if ('path' in found) return found;
    problems.push(found.problem);
  }
  return { problem: problems.join('; ') || 'there is no nats-server on PATH' };
}

function check(path: string, name: string, versionMin: string): { path: string } | { problem: string } {
  const version = readVersion(path);
  if (version === undefined) return { problem: `${name} is not a working nats-server` };
  if (isOlder(version, versionMin)) return { problem: `${name} is version ${version}, but ${versionMin} or later is needed` };
  return { path };
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function readVersion(path: string): string | undefined {
  try {
    return /v?(\d+\.\d+\.\d+)/.exec(
      execFileSync(path, ['--version'], { encoding: 'utf8', timeout: 10_000, stdio: ['ignore', 'pipe', 'ignore'] }),
    )?.[1];
  } catch {
    return undefined;
  }
}
