import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { requestOperation } from '../../src/operations/control/client.ts';
import { controlSocketOf } from '../../src/platform/disk/data-directory.ts';
import { endWithRunner } from './end-with-runner.ts';
import { neutralEnvironment } from './neutral-environment.ts';
import { eventually } from './wait-for.ts';
import { shortLived } from './short-lived.ts';

const thisVersion = fileURLToPath(new URL('../../bin/starling.js', import.meta.url));

/** A fixed default, so that the tests behave the same on every machine. */
const cores = process.env['STARLING_CORES'] ?? '2';

export interface StarlingOptions {
  readonly dataDirectory: string;
  /** More arguments of `starling start`. */
  readonly args?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly readyTimeoutMs?: number;
  /** Another version's `bin/starling.js`. */
  readonly program?: string | undefined;
  /** The uid and gid to run as, if the tests run as root. */
  readonly user?: number;
  /** Leaves a new site closed to strangers. By default, one with a public URL or a proxy gets open registration. */
  readonly awaitsSetup?: boolean;
}

export interface StarlingProcess {
  /** `http://HOST:PORT`, as it printed it. */
  readonly url: string;
  readonly graphqlUrl: string;
  readonly webSocketUrl: string;
  readonly pid: number;
  /** Milliseconds from the start to the line that says it is ready. */
  readonly readyAfterMs: number;
  /** Returns its standard output and standard error, interleaved. */
  output(): string;
  /** Shuts it down gracefully, and returns the exit code or the terminating signal. */
  stop(signal?: 'SIGTERM' | 'SIGINT'): Promise<number | NodeJS.Signals>;
  /** Sends SIGKILL. Its child processes may survive: see `endOrphans`. */
  kill(): Promise<void>;
  /** Sends a signal, unless the process has ended. */
  signal(signal: NodeJS.Signals): void;
  /** Resolves when the process exits for any reason. */
  readonly ended: Promise<number | NodeJS.Signals>;
}

/** Starts the built program (`npm run build`) on a free port and waits until it says that it is ready. */
export async function startStarling(options: StarlingOptions): Promise<StarlingProcess> {
  const startedAt = performance.now();
  const args = ['start', '--data', options.dataDirectory, '--port', '0', ...(options.args ?? [])];
  const hasOnlyStrangers = /public.url|trust.proxy/i.test([...args, ...Object.keys(options.env ?? {})].join());
  const opens = hasOnlyStrangers && !options.awaitsSetup && (options.program ?? thisVersion) === thisVersion;
  const { child, output, ended } = launchStarling(args, options.env, options.program, options.user);
  let exitStatus: number | NodeJS.Signals | undefined;
  void ended.then((outcome) => (exitStatus = outcome));
  const address = await Promise.race([
    eventually(
      () => exitStatus === undefined && /is ready[\s\S]*GraphQL +(http:\/\/\S+)\/graphql/.exec(output()),
      'Starling is ready',
      options.readyTimeoutMs ?? 60_000,
    ),
    ended.then((outcome) => Promise.reject(new Error(`it ended with ${outcome} before it was ready:\n${output()}`))),
  ]).catch(async (cause: unknown) => {
    child.kill('SIGKILL');
    await ended;
    throw new Error(`Starling did not start: ${output()}`, { cause });
  });
  const url = address[1]!;
  if (opens) await openNewSite(options.dataDirectory);
  return {
    url,
    graphqlUrl: `${url}/graphql`,
    webSocketUrl: `${url.replace('http', 'ws')}/graphql`,
    pid: child.pid!,
    readyAfterMs: performance.now() - startedAt,
    output,
    ended,
    stop(signal = 'SIGTERM') {
      child.kill(signal);
      return ended;
    },
    signal: (signal) => void child.kill(signal),
    async kill() {
      child.kill('SIGKILL');
      await ended;
    },
  };
}

/** Opens the registration of a running site, unless a mode has been chosen. */
export async function openNewSite(dataDirectory: string): Promise<void> {
  const socket = await controlSocketOf(dataDirectory);
  const options = { signal: new AbortController().signal, report: () => undefined };
  const status = await requestOperation(socket, { job: 'members-only', arguments: {} }, options);
  if ((status as { registrationUndecided?: true }).registrationUndecided)
    await requestOperation(socket, { job: 'registration', arguments: { open: true } }, options);
}

export interface Finished {
  readonly exitCode: number | NodeJS.Signals;
  readonly output: string;
}

/** Runs a CLI command to completion. */
export async function runStarling(
  args: readonly string[],
  options: { env?: Readonly<Record<string, string>>; timeoutMs?: number; program?: string | undefined } = {},
): Promise<Finished> {
  const { child, output, ended } = launchStarling(args, options.env, options.program);
  const timer = setTimeout(() => child.kill('SIGKILL'), options.timeoutMs ?? 60_000);
  const exitCode = await ended;
  clearTimeout(timer);
  return { exitCode, output: output() };
}

/** Runs a CLI command with `input` on its standard input. Returns standard output as `results`, and standard error as `messages`. */
export async function runScripted(
  args: readonly string[],
  input = '',
): Promise<{ readonly exitCode: number | null; readonly results: string; readonly messages: string }> {
  const child = spawn(process.execPath, [...shortLived, thisVersion, ...args], { env: neutralEnvironment(), stdio: 'pipe' });
  endWithRunner(child);
  child.stdin.on('error', () => undefined).end(input);
  const [results, messages] = [text(child.stdout), text(child.stderr)];
  const [exitCode] = (await once(child, 'close')) as [number | null];
  return { exitCode, results: await results, messages: await messages };
}

/** Spawns a CLI command without waiting for it. */
export function launchStarling(args: readonly string[], env: Readonly<Record<string, string>> = {}, program = thisVersion, user?: number) {
  const child: ChildProcess = spawn(process.execPath, [...shortLived, program, ...args], {
    env: {
      ...neutralEnvironment(),
      // Released versions would warn about an unknown variable.
      ...(program !== thisVersion && { STARLING_INTERNET_ACCESS: undefined }),
      ...(args[0] === 'start' && program === thisVersion && { STARLING_CORES: cores }),
      ...env,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
    ...(user !== undefined && { uid: user, gid: user }),
  });
  endWithRunner(child);
  let written = '';
  for (const stream of [child.stdout!, child.stderr!]) {
    stream.setEncoding('utf8').on('data', (chunk: string) => (written = (written + chunk).slice(-4_000_000)));
  }
  const ended = new Promise<number | NodeJS.Signals>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (code, signal) => resolve(code ?? signal ?? 'SIGKILL'));
  });
  return { child, output: () => written, ended };
}

/**
 * Stops any PostgreSQL that a killed Starling left running in a data directory, after checking that the recorded pid is still PostgreSQL.
 */
export async function endOrphans(dataDirectory: string): Promise<void> {
  const files = await readdir(dataDirectory, { recursive: true }).catch(() => []);
  for (const file of files.filter((name) => name.endsWith('postmaster.pid'))) {
    const pid = Number((await readFile(join(dataDirectory, file), 'utf8')).split('\n')[0]);
    const running = async () => (await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '')).includes('postgres');
    if (!Number.isSafeInteger(pid) || pid < 2 || !(await running())) continue;
    process.kill(pid, 'SIGQUIT');
    await eventually(async () => !(await running()), `the orphaned PostgreSQL ${pid} has ended`);
  }
}
