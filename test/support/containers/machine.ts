import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, openSync, readFileSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { freePorts } from '../../../src/operations/cluster/free-ports.ts';
import { createTempDir } from '../temp-dir.ts';
import { eventually } from '../wait-for.ts';

/**
 * A set of namespaces in which a container engine can run. Its networks, firewall rules, mounts and processes end with it, and never
 * touch those of the host. It can reach no other machine, except inside `online`.
 */
export interface Machine {
  /** A temporary folder, at the same path on the host. It is the working directory and the home of all commands. */
  readonly folder: string;
  /** The name of a cgroup that is removed with the machine. */
  readonly cgroup: string;
  /** Runs a Bash script, and returns its standard output. Rejects if any of its commands fails. */
  run(script: string): Promise<string>;
  /** Starts a server, and returns a function that reads its output. */
  start(name: string, command: string): () => string;
  /** Returns a URL at which the host reaches `address`, a host and port in the machine. */
  reach(address: string): Promise<string>;
  /** Lets the machine reach the host's loopback port at the same port of its own addresses. */
  share(port: number): void;
  /** Connects the machine to the host's network during `work`, so that it can download packages. */
  online(work: () => Promise<unknown>): Promise<void>;
  stop(): Promise<void>;
}

const execute = promisify(execFile);

/** `programs` are folders that come first in the machine's PATH. */
export async function startMachine(programs: readonly string[]): Promise<Machine> {
  const folder = await createTempDir('machine');
  const cgroup = basename(folder.path);
  // The programs must see neither a proxy nor the address of a real engine or cluster.
  const env = { PATH: [...programs, process.env['PATH']].join(delimiter), HOME: folder.path, NO_COLOR: '1' };
  // Version 2 cannot pass controllers down from a cgroup that has processes, as the test runner's has.
  const isCgroupV2 = existsSync('/sys/fs/cgroup/cgroup.controllers');
  const namespaces = ['--mount', '--net', '--pid', '--ipc', '--uts', ...(isCgroupV2 ? [] : ['--cgroup'])];
  const script = join(import.meta.dirname, 'machine.sh');
  const first = spawn('unshare', [...namespaces, '--mount-proc', '--kill-child', 'sh', script, folder.path], {
    env,
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const ended = once(first, 'exit');
  await Promise.race([once(first.stdout, 'data'), ended.then(() => Promise.reject(new Error('the test machine did not start')))]);
  const pid = readFileSync(`/proc/${first.pid}/task/${first.pid}/children`, 'utf8').trim();
  const enter = (commands: string): string[] => [
    ...['--target', pid, ...namespaces, `--wdns=${folder.path}`],
    ...['bash', '-eo', 'pipefail', '-O', 'expand_aliases', '-c', commands],
  ];

  const children: ChildProcess[] = [];
  function launch(program: string, args: readonly string[], output: number | 'ignore' = 'ignore'): ChildProcess {
    const child = spawn('setpriv', ['--pdeathsig', 'KILL', program, ...args], { env, stdio: ['ignore', output, output] });
    children.push(child);
    return child;
  }

  async function run(commands: string): Promise<string> {
    try {
      const running = execute('nsenter', enter(commands), { env, maxBuffer: 1e8 });
      running.child.stdin!.end();
      return (await running).stdout.trim();
    } catch (cause) {
      const { stdout, stderr } = cause as { stdout: string; stderr: string };
      throw new Error(`${commands}\n${stdout.slice(-4_000)}\n${stderr.slice(-4_000)}`, { cause });
    }
  }

  function start(name: string, command: string): () => string {
    const log = join(folder.path, `${name}.log`);
    launch('nsenter', enter(command), openSync(log, 'a'));
    return () => readFileSync(log, 'utf8');
  }

  return {
    folder: folder.path,
    cgroup,
    run,
    start,
    async reach(address) {
      const [port] = await freePorts(1);
      const socket = join(folder.path, `${port}.sock`);
      start('relay', `exec socat UNIX-LISTEN:${socket},fork,backlog=128 TCP:${address},connect-timeout=2`);
      launch('socat', [`TCP-LISTEN:${port},bind=127.0.0.1,fork,backlog=128`, `UNIX-CONNECT:${socket}`]);
      await eventually(() => existsSync(socket), 'the relay listens');
      return `http://127.0.0.1:${port}`;
    },
    share(port) {
      const socket = join(folder.path, `${port}.sock`);
      launch('socat', [`UNIX-LISTEN:${socket},fork,backlog=128`, `TCP:127.0.0.1:${port}`]);
      start('relay', `exec socat TCP-LISTEN:${port},fork,backlog=128 UNIX-CONNECT:${socket}`);
    },
    async online(work) {
      const link = launch('slirp4netns', ['--configure', '--disable-host-loopback', '--mtu=65520', pid, 'uplink']);
      const closed = once(link, 'exit');
      try {
        await eventually(() => run('ip route show default'), 'the machine is online');
        await work();
      } finally {
        link.kill();
        await closed;
      }
    },
    async stop() {
      first.stdin.end();
      await ended;
      for (const child of children) child.kill('SIGKILL');
      await execute('find', ['/sys/fs/cgroup', '-ignore_readdir_race', '-depth', '-type', 'd', '-path', `*/${cgroup}*`, '-delete']);
      await folder.remove();
    },
  };
}
