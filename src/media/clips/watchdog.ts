import { spawn } from 'node:child_process';

/** Remembers the last process id that it was sent. Its input ends when the gateway exits, even after `kill -9`. */
const script = `
  trap '' INT TERM HUP
  while read -r line; do pid=$line; done
  [ -z "$pid" ] || kill -9 "$pid"
  exec rm -rf -- "$1"`;

export interface Watchdog {
  /** Names the process to kill, or none. */
  watch(pid: number | undefined): void;
  /** Deletes the folder. */
  close(): Promise<void>;
}

/** Starts a shell that stops ffmpeg and deletes `folder` if this process dies. An uploaded clip is large, and may contain a location. */
export function startWatchdog(folder: string): Watchdog {
  // It has its own process group, so that it survives a signal to ours.
  const shell = spawn('/bin/sh', ['-c', script, 'starling-watchdog', folder], {
    env: {},
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  // Without a watchdog, the sweeper deletes the folder later.
  const ended = new Promise((resolve) => shell.on('close', resolve).on('error', resolve));
  shell.stdin?.on('error', () => undefined);
  return {
    watch: (pid) => void shell.stdin?.write(`${pid ?? ''}\n`),
    async close() {
      shell.stdin?.end();
      await ended;
    },
  };
}
