import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';

export interface PostgresBinaries {
  readonly major: number;
  readonly initdb: string;
  readonly postgres: string;
  /** LD_LIBRARY_PATH for them. Undefined where they find their libraries by themselves. */
  readonly libraryPath: string | undefined;
}

/** Characters kept of what PostgreSQL says on standard error. */
const postgresOutputCharsMax = 4_096;

// Nothing of the caller's locale, time zone or PG* variables may reach the server: the same data must come out everywhere.
export const neutralEnvironment = { LC_ALL: 'C', TZ: 'UTC', PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' };

/**
 * Starts a binary in a process group of its own, so that Ctrl-C in a terminal reaches us alone and we stop PostgreSQL in our order.
 * PostgreSQL refuses to run as root. A root user gets an unprivileged identity inside a user name space: to the kernel files are still root's, so
 * that a data directory below /root works, and there is no system user to create.
 */
export function spawnUnprivileged(binary: string, args: readonly string[], libraryPath?: string): ChildProcess {
  const root = process.getuid?.() === 0;
  const command = root ? 'unshare' : binary;
  const all = root ? ['--user', '--map-user=1000', '--map-group=1000', '--', binary, ...args] : args;
  const env = libraryPath === undefined ? neutralEnvironment : { ...neutralEnvironment, LD_LIBRARY_PATH: libraryPath };
  return spawn(command, all, { env, stdio: ['ignore', 'ignore', 'pipe'], detached: true, cwd: '/' });
}

/** What becomes of a PostgreSQL whose files are moved away. */
export const withoutFiles =
  'read models are built again from the log, but all tables outside the log stay behind in that folder ("starling replay --help" lists them), so restore a backup instead if you have a recent one';

/** What to tell when a binary has failed: `output` is its standard error. */
export function explainFailure(what: string, output: string, cause?: unknown): Error {
  const root = process.getuid?.() === 0;
  const notFound = (cause as NodeJS.ErrnoException | undefined)?.code === 'ENOENT';
  if (root && (notFound || output.includes('unshare'))) {
    return new Error(
      `${what}: PostgreSQL does not run as root, and this system does not let root take an unprivileged identity (unshare: ${output.trim() || 'not found'}). ` +
        'Start Starling as an ordinary user, or set DATABASE_URL to use a PostgreSQL of your own.',
      { cause },
    );
  }
  const hint = notFound
    ? 'the binary cannot be run here (on a system without glibc, install PostgreSQL, or set DATABASE_URL to use one that runs elsewhere)'
    : output.trim();
  const cure = /\bPANIC:/.test(output)
    ? `\nIf its files are damaged, move the folder of PostgreSQL away and start again: ${withoutFiles}.`
    : '';
  return new Error(`${what}: ${hint}${cure}`, { cause });
}

/** The end of what a child wrote to standard error, bounded. */
export function collectOutput(child: ChildProcess): () => string {
  let text = '';
  child.stderr?.setEncoding('utf8').on('data', (chunk: string) => {
    text = (text + chunk).slice(-postgresOutputCharsMax);
  });
  return () => text;
}
