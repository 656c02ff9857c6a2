import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { launchStarling, openNewSite } from './starling-process.ts';
import { createTempDir } from './temp-dir.ts';
import { eventually } from './wait-for.ts';

export interface ClusterOptions {
  readonly port?: number;
  readonly gateways?: number;
  readonly actors?: number;
  readonly projections?: number;
  readonly 'nats-servers'?: number;
}

/** A cluster started with `starling cluster`, with methods for injecting faults. */
export interface ClusterProcess {
  /** The URL of the load balancer. */
  readonly url: string;
  readonly webSocketUrl: string;
  readonly gatewayUrls: readonly string[];
  readonly natsUrls: readonly string[];
  /** The environment that a CLI command needs to connect to the cluster. */
  readonly env: Readonly<Record<string, string>>;
  readonly directory: string;
  output(): string;
  /** The most recent error lines from the nodes' logs. */
  errors(): readonly string[];
  /** Returns the latest pid of a named process, such as `actors-1`, `nats-2` or `postgresql`. */
  pidOf(name: string): number;
  signal(name: string, signal: NodeJS.Signals): void;
  /** Waits until the process is running, sends SIGKILL, and waits for it to exit. The launcher restarts it a few seconds later. */
  kill(name: string): Promise<void>;
  /** Resolves when the process has a pid other than `before`. */
  restarted(name: string, before: number): Promise<void>;
  /** Shuts down gracefully, and returns the exit code. */
  stop(): Promise<number | NodeJS.Signals>;
}

/** Starts the built program on free ports and waits until its gateways are ready. */
export async function startCluster(
  options: ClusterOptions = {},
  variables: Readonly<Record<string, string>> = {},
): Promise<ClusterProcess> {
  const directory = await createTempDir('cluster');
  const counts = Object.entries(options).flatMap(([name, count]) => [`--${name}`, String(count)]);
  const args = ['cluster', '--data', directory.path, '--port', '0', '--nats-port', '0', '--log-level', 'info', ...counts];
  const { child, output, ended } = launchStarling(args, variables);
  // Track these separately, because only the tail of the output is retained.
  const pids = new Map<string, number>();
  const errors: string[] = [];
  for (const input of [child.stdout!, child.stderr!]) {
    createInterface({ input }).on('line', (line) => {
      const match = /^(\S+) runs with pid (\d+)$/.exec(line);
      if (match) pids.set(match[1]!, Number(match[2]));
      if (line.includes('"level":50')) errors.push(line);
      if (errors.length > 100) errors.shift();
    });
  }
  let exitStatus: number | NodeJS.Signals | undefined;
  void ended.then((outcome) => (exitStatus = outcome));

  const find = (pattern: RegExp) => {
    const found = pattern.exec(output())?.[1];
    if (found === undefined) throw new Error(`the cluster's output does not match ${pattern}: ${output()}`);
    return found;
  };
  const stop = async () => {
    child.kill('SIGTERM');
    const outcome = await ended;
    await directory.remove();
    return outcome;
  };
  try {
    await eventually(() => exitStatus !== undefined || /^Ctrl-C stops it/m.test(output()), 'the cluster is ready', 120_000);
    if (exitStatus !== undefined) throw new Error(`it ended with ${exitStatus}`);
  } catch (cause) {
    await stop();
    throw new Error(`the cluster did not start: ${output()}`, { cause });
  }
  if ('STARLING_PUBLIC_URL' in variables) await openNewSite(join(directory.path, 'gateway-1'));
  const url = find(/GraphQL +(http:\/\/\S+)\/graphql/);
  const env = { NATS_URL: find(/ NATS_URL=(\S+)/), DATABASE_URL: find(/DATABASE_URL='(.+)'/), STARLING_LOG: 'jetstream' };

  const pidOf = (name: string): number => {
    // The launcher does not print the pid when it restarts PostgreSQL.
    if (name === 'postgresql') return Number(readFileSync(join(directory.path, 'postgres/cluster/postmaster.pid'), 'utf8').split('\n')[0]);
    const pid = pids.get(name);
    if (pid === undefined) throw new Error(`there is no ${name}`);
    return pid;
  };
  const isGone = async (pid: number) => {
    const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
    return stat === '' || / Z /.test(stat);
  };
  return {
    url,
    webSocketUrl: `${url.replace('http', 'ws')}/graphql`,
    gatewayUrls: find(/Gateways +(.+)/).split(/\s+/),
    natsUrls: env.NATS_URL.split(','),
    env,
    directory: directory.path,
    output,
    errors: () => errors,
    pidOf,
    signal: (name, signal) => void process.kill(pidOf(name), signal),
    async kill(name) {
      // A node that was starting when the database was killed has exited, and will be restarted.
      const pid = await eventually(async () => !(await isGone(pidOf(name))) && pidOf(name), `${name} runs`, 60_000);
      process.kill(pid, 'SIGKILL');
      await eventually(() => isGone(pid), `${name} is gone`);
    },
    restarted: (name, before) => eventually(() => pidOf(name) !== before, `${name} is started again`, 60_000).then(() => undefined),
    stop,
  };
}
