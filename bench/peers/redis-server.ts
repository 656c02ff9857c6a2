import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from '../../test/support/wait-for.ts';

export interface RedisServer {
  readonly socket: string;
  stop(): Promise<void>;
}

/**
 * Starts the `redis-server` on PATH, configured to sync every write.
 * @throws if it is not installed.
 */
export async function startRedisServer(directory: string): Promise<RedisServer> {
  await mkdir(directory, { recursive: true });
  const socket = join(directory, 'redis.sock');
  const settings = {
    port: '0',
    unixsocket: socket,
    dir: directory,
    save: '',
    appendonly: 'yes',
    appendfsync: 'always',
    // An AOF rewrite would affect some rounds and not others.
    'auto-aof-rewrite-percentage': '0',
  };
  const child = spawn(
    'redis-server',
    Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]),
    {
      stdio: ['ignore', 'ignore', 'inherit'],
    },
  );
  await once(child, 'spawn').catch((cause: unknown) => {
    throw new Error('redis-server is not on PATH: install it with "apt-get install redis-server" or "brew install redis"', { cause });
  });
  const ended = once(child, 'exit');
  await eventually(() => existsSync(socket) || hasEnded(child), 'Redis accepts connections');
  if (hasEnded(child)) throw new Error(`redis-server exited immediately with code ${child.exitCode}`);
  return {
    socket,
    async stop() {
      child.kill();
      await ended;
    },
  };
}

const hasEnded = ({ exitCode, signalCode }: ChildProcess) => exitCode !== null || signalCode !== null;
