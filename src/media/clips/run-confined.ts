import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { limits } from '../../config/limits.ts';
import type { Clock } from '../../platform/clock.ts';
import { sandboxPrefix, type FileAccess, type Sandbox } from './sandbox.ts';
import type { Watchdog } from './watchdog.ts';

/** Only the end of the output is kept, because a damaged file can cause any number of messages. */
const outputLengthMax = 128 * 1024;

/** The kernel's limit also counts memory that is never touched, such as most of each thread's stack. */
const untouchedBytes = 160 * 2 ** 20;

/** `ulimit` fails if a limit is already lower. Every step replaces the previous program, so the process id stays the same. */
const applyLimits = ({ budget, memoryBytes = Infinity }: Confinement): string => `
  {
    ulimit -c 0
    ulimit -d ${Math.ceil(Math.min(limits.transcodeMemoryBytesMax, memoryBytes + untouchedBytes) / 1024)}
    ulimit -f ${Math.ceil((budget?.outputBytes ?? limits.clipStoredBytesMax) / 512)}
    ulimit -t ${budget?.cpuSeconds ?? 'unlimited'}
    echo 1000 >/proc/self/oom_score_adj
  } 2>/dev/null
  exec nice -n 10 env -i "$@"`;

/** What a program can use before the kernel kills it. */
export interface Budget {
  readonly cpuSeconds: number;
  readonly outputBytes: number;
}

export interface Confinement extends FileAccess {
  readonly budget?: Budget;
  readonly memoryBytes?: number;
  readonly sandbox: Sandbox;
  readonly clock: Clock;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  readonly watchdog?: Watchdog | undefined;
  readonly onOutput?: ((text: string) => void) | undefined;
}

export interface Exit {
  /** The exit code, or why the process was killed. */
  readonly status: number | NodeJS.Signals | 'timeout';
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a program with an empty environment, a low priority, and limits on time, memory and file size. Settles after it has exited. */
export async function runConfined(command: readonly string[], confinement: Confinement): Promise<Exit> {
  const { sandbox, clock, timeoutMs, signal, watchdog, onOutput } = confinement;
  signal?.throwIfAborted();
  const words = [...sandboxPrefix(sandbox, confinement), ...command];
  const child = spawn('/bin/sh', ['-c', applyLimits(confinement), 'sh', ...words], {
    env: {},
    cwd: '/',
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const closed = once(child, 'close');
  watchdog?.watch(child.pid);
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name]?.setEncoding('utf8').on('data', (text: string) => (output[name] = (output[name] + text).slice(-outputLengthMax)));
  if (onOutput) child.stdout?.on('data', onOutput);

  let isLate = false;
  const kill = () => child.kill('SIGKILL');
  const cancelTimeout = clock.after(timeoutMs, () => (isLate = kill()));
  signal?.addEventListener('abort', kill);
  try {
    await closed;
    signal?.throwIfAborted();
    return { status: isLate ? 'timeout' : (child.exitCode ?? child.signalCode!), ...output };
  } finally {
    watchdog?.watch(undefined);
    cancelTimeout();
    signal?.removeEventListener('abort', kill);
  }
}
