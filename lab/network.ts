import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { freePorts } from '../src/operations/cluster/free-ports.ts';
import { LabProcess } from './lab-process.ts';

export type HostRole = 'gateway' | 'actors' | 'projector' | 'nats' | 'db' | 'client';

/** The traffic shaping of a link, in each direction. `loss` is a percentage. */
export interface Shape {
  readonly mbit: number;
  readonly delay_ms: number;
  readonly jitter_ms: number;
  readonly loss: number;
}

export interface LabHost {
  readonly name: string;
  readonly role: HostRole;
  readonly ip: string;
  /** The process that owns the host's namespaces. Undefined without Mininet. */
  readonly pid?: number;
}

export interface NetworkPlan {
  readonly topology: string;
  /** Passed to `lab/mininet/topologies.py`. */
  readonly parameters: {
    readonly servers: Readonly<Partial<Record<HostRole, number>>>;
    /** The number of client hosts. */
    readonly hosts: number;
    readonly client_mbit?: number;
    readonly server_mbit?: number;
    readonly delay_ms?: number;
    readonly jitter_ms?: number;
    readonly loss?: number;
    readonly lines?: readonly Partial<Shape>[];
  };
}

/** `at` names a host, or the link between two switches, such as "s1-s2". */
export type LinkChange =
  | { readonly do: 'cut'; readonly at: string; readonly from: boolean; readonly to: boolean }
  | { readonly do: 'shape'; readonly at: string; readonly shape: Partial<Shape> }
  | { readonly do: 'down' | 'up'; readonly at: string };

/** Hosts, and the links between them. */
export interface LabNetwork {
  readonly hosts: readonly LabHost[];
  readonly links: readonly { readonly from: string; readonly to: string; readonly shape: Shape }[];
  /** How links are shaped. With `none`, all hosts share the loopback interface. */
  readonly emulation: 'netem' | 'relay' | 'none';
  /** Every process that was started, including those that have exited. */
  readonly processes: readonly LabProcess[];
  start(host: LabHost, name: string, command: readonly string[], env?: NodeJS.ProcessEnv): LabProcess;
  /** Returns a port for a server: its default if hosts are isolated, and otherwise a free one. */
  port(defaultPort: number): Promise<number>;
  change(change: LinkChange): Promise<void>;
  close(): Promise<void>;
}

const program = fileURLToPath(new URL('./mininet/network.py', import.meta.url));

/** Starts a Mininet network. This process must run in its own namespaces: see `own-process.ts`. */
export async function startMininet(plan: NetworkPlan): Promise<LabNetwork> {
  const python = spawn('/usr/bin/python3', [program, JSON.stringify(plan)]);
  const request = createRequester(python);
  const built = (await request()) as Pick<LabNetwork, 'hosts' | 'links' | 'emulation'>;
  const processes: LabProcess[] = [];
  return {
    ...built,
    processes,
    start(host, name, command, env) {
      const started = new LabProcess(name, host, ['mnexec', '-a', String(host.pid), ...command], env);
      processes.push(started);
      return started;
    },
    port: async (defaultPort) => defaultPort,
    async change(change) {
      const { error } = (await request(change)) as { error?: string };
      if (error !== undefined) throw new Error(error);
    },
    async close() {
      await Promise.all(processes.map((process) => process.stop()));
      python.stdin.end();
    },
  };
}

/** Returns a function that sends one line of JSON and resolves with the next line of output. */
function createRequester(python: ChildProcessWithoutNullStreams): (command?: object) => Promise<unknown> {
  const lines = createInterface({ input: python.stdout })[Symbol.asyncIterator]();
  let stderr = '';
  python.stderr.setEncoding('utf8').on('data', (text: string) => (stderr = (stderr + text).slice(-4_000)));
  return async (command) => {
    if (command !== undefined) python.stdin.write(`${JSON.stringify(command)}\n`);
    const { value, done } = await lines.next();
    if (done) throw new Error(`Mininet exited: ${stderr.trim() || 'no output'}`);
    return JSON.parse(value) as unknown;
  };
}

/** Runs every host on loopback, without emulation or root. */
export function startLoopback({ parameters: { servers, hosts } }: NetworkPlan): LabNetwork {
  const named = (role: HostRole, count: number): LabHost[] =>
    Array.from({ length: count }, (_, index) => ({ name: `${role}${index + 1}`, role, ip: '127.0.0.1' }));
  const processes: LabProcess[] = [];
  return {
    hosts: [...Object.entries(servers).flatMap(([role, count]) => named(role as HostRole, count)), ...named('client', hosts)],
    links: [],
    emulation: 'none',
    processes,
    start(host, name, command, env) {
      const started = new LabProcess(name, host, command, env);
      processes.push(started);
      return started;
    },
    port: async () => (await freePorts(1))[0]!,
    change: () => Promise.reject(new Error('there are no links without Mininet: run this with --network mininet')),
    close: async () => void (await Promise.all(processes.map((process) => process.stop()))),
  };
}
