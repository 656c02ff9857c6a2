import { spawn, type ChildProcess } from 'node:child_process';
import { availableMemory, memoryScale } from '../../../platform/machine-memory.ts';

export interface PostgresBinaries {
  readonly major: number;
  readonly initdb: string;
  readonly postgres: string;
  /** The LD_LIBRARY_PATH that the binaries need, if any. */
  readonly libraryPath: string | undefined;
}

/** How much of PostgreSQL's standard error is retained. */
const postgresOutputCharsMax = 4_096;

// The server must not inherit the locale, time zone or PG* variables, so that it produces the same data on every machine.
export const neutralEnvironment = { LC_ALL: 'C', TZ: 'UTC', PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' };

/** Below this, an erasure needs the memory that the connections would keep. */
const scarceBytes = 700 * 1024 ** 2;

/**
 * By default, glibc keeps the memory that a connection has used for its largest statement. Blocks above the threshold are returned at
 * once, which costs CPU time. Most of a statement's blocks have 8 KiB, and add up to about 14 MB per connection.
 */
const frugalMalloc = () => ({ MALLOC_MMAP_THRESHOLD_: String((availableMemory() < scarceBytes ? 8 : 128) * 1024) });

/**
 * Spawns a binary in its own process group, so that Ctrl-C reaches only Starling, which controls the shutdown order.
 * PostgreSQL refuses to run as root, so root is mapped to an unprivileged user in a user namespace. The files still belong to root, so a
 * data directory under /root works, and no system user has to be created.
 */
export function spawnUnprivileged(
  binary: string,
  args: readonly string[],
  libraryPath?: string,
  inherited: readonly number[] = [],
): ChildProcess {
  const root = process.getuid?.() === 0;
  const command = root ? 'unshare' : binary;
  const all = root ? ['--user', '--map-user=1000', '--map-group=1000', '--', binary, ...args] : args;
  const env = {
    ...neutralEnvironment,
    ...(memoryScale() < 1 && frugalMalloc()),
    ...(libraryPath !== undefined && { LD_LIBRARY_PATH: libraryPath }),
  };
  return spawn(command, all, { env, stdio: ['ignore', 'ignore', 'pipe', ...inherited], detached: true, cwd: '/' });
}

/** Explains the consequences of discarding PostgreSQL's files. */
export const dataLossWarning =
  'read models are rebuilt from the log, but sessions and the other tables outside the log stay behind in that folder, as do any settings that have not been migrated from version 0.2.0 (see docs/reference/data.md)';

/** Builds an error for the operator from a failed binary's standard error, `output`. */
export function explainFailure(summary: string, output: string, cause?: unknown): Error {
  const root = process.getuid?.() === 0;
  const notFound = (cause as NodeJS.ErrnoException | undefined)?.code === 'ENOENT';
  if (root && (notFound || output.includes('unshare'))) {
    return new Error(
      `${summary}: PostgreSQL does not run as root, and this system does not let root take an unprivileged identity (unshare: ${output.trim() || 'not found'}). ` +
        'Start Starling as an ordinary user, or set DATABASE_URL to use an external server.',
      { cause },
    );
  }
  const hint = notFound
    ? 'the binary cannot be run here (on a system without glibc, install PostgreSQL, or set DATABASE_URL to use an external server)'
    : output.trim();
  const remedy = /\bPANIC:/.test(output)
    ? `\nIf its files are damaged, move the PostgreSQL folder away and start again: ${dataLossWarning}.`
    : output.includes('could not look up effective user ID')
      ? '\nPostgreSQL needs a user with a name. In a container, keep the default user, or mount an /etc/passwd that lists yours.'
      : '';
  return new Error(`${summary}: ${hint}${remedy}`, { cause });
}

/** Captures the tail of a child's standard error. */
export function collectOutput(child: ChildProcess): () => string {
  let text = '';
  child.stderr?.setEncoding('utf8').on('data', (chunk: string) => {
    text = (text + chunk).slice(-postgresOutputCharsMax);
  });
  return () => text;
}
