import { realpath } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { limits } from '../../config/limits.ts';
import type { Clock } from '../../platform/clock.ts';
import { clipInterrupted } from './errors.ts';
import { runConfined, type Exit } from './run-confined.ts';
import { possibleSandboxes, type Sandbox } from './sandbox.ts';

/** An installation of ffmpeg that has the encoders we need. */
export interface Ffmpeg {
  readonly ffmpeg: string;
  readonly ffprobe: string;
  /** The two programs, and the files that they need in order to start. */
  readonly execute: readonly string[];
  /** The strongest sandbox in which it runs. */
  readonly sandbox: Sandbox;
  /** Whether it has the `zscale` filter, which tone mapping needs. */
  readonly hasZscale: boolean;
  /** Such as 5.1. A development build has no number, and counts as the newest. */
  readonly version: number;
}

/**
 * Examines the first of the paths that exists. Returns the reason if there is no usable ffmpeg.
 * @throws if the result is unknown, as on an overloaded machine.
 */
export async function findFfmpeg(paths: readonly string[], clock: Clock): Promise<Ffmpeg | string> {
  for (const path of paths) {
    const [ffmpeg, ffprobe] = await Promise.all(
      [path, join(dirname(path), 'ffprobe')].map((each) => realpath(each).catch(() => undefined)),
    );
    if (ffmpeg) return ffprobe ? examine(ffmpeg, ffprobe, clock) : `there is no ffprobe next to ${path}`;
  }
  if (paths.length === 0) return '--ffmpeg is off, which is its default on a machine with too little memory';
  return 'ffmpeg was not found; install it, or set --ffmpeg to its path';
}

async function examine(ffmpeg: string, ffprobe: string, clock: Clock): Promise<Ffmpeg | string> {
  async function run(command: readonly string[], sandbox: Sandbox, execute: readonly string[] = []): Promise<Exit> {
    const exit = await runConfined(command, { sandbox, execute, read: [], write: [], clock, timeoutMs: limits.clipProbeMs });
    // A passing failure must not select a weaker sandbox.
    if (exit.status === 'timeout' || exit.status === 'SIGKILL') throw clipInterrupted(`${command[0]}: ${exit.status}`);
    return exit;
  }

  const libraries = (await run(['/usr/bin/ldd', ffmpeg, ffprobe], 'none')).stdout.match(/\/.*(?= \(0x)/g) ?? [];
  const execute = [...new Set([ffmpeg, ffprobe, '/etc/ld.so.cache', ...libraries])];
  for (const sandbox of possibleSandboxes) {
    const { status, stdout, stderr: banner } = await run([ffmpeg, '-encoders'], sandbox, execute);
    if (status !== 0) continue;
    const version = Number(/^ffmpeg version n?(\d+\.\d)/.exec(banner)?.[1] ?? Infinity);
    if (version < 5) return `${ffmpeg} is older than version 5`;
    const missing = ['libx264', 'aac', 'png'].find((encoder) => !stdout.includes(` ${encoder} `));
    if (missing) return `${ffmpeg} was built without the ${missing} encoder`;
    return { ffmpeg, ffprobe, execute, sandbox, hasZscale: banner.includes('--enable-libzimg'), version };
  }
  return `${ffmpeg} does not run with an empty environment`;
}
