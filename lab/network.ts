import { spawn } from 'node:child_process';
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { freePorts } from '../src/operations/cluster/free-ports.ts';
import { LabProcess } from './lab-process.ts';

export type HostRole = 'gateway' | 'actors' | 'projector' | 'nats' | 'db' | 'client';

/** What a link does to frames, in each direction. `loss`: percent. */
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
  /** Of its namespaces; absent without Mininet. */
  readonly pid?: number;
}

export interface NetworkPlan {
  readonly topology: string;
  /** As `lab/mininet/topologies.py` takes them. */
  readonly parameters: {
    readonly servers: Readonly<Partial<Record<HostRole, number>>>;
    /** Of clients. */
    readonly hosts: number;
    readonly client_mbit?: number;
    readonly server_mbit?: number;
    readonly delay_ms?: number;
    readonly jitter_ms?: number;
    readonly loss?: number;
    readonly lines?: readonly Partial<Shape>[];
  };
}

/** `at`: a host, or two switches as "s1-s2". */
export type LinkChange =
  | { readonly do: 'cut'; readonly at: string; readonly from: boolean; readonly to: boolean }
  | { readonly do: 'shape'; readonly at: string; readonly shape: Partial<Shape> }
  | { readonly do: 'down' | 'up'; readonly at: string };

/** Hosts, and the links between them. */
export interface LabNetwork {
  readonly hosts: readonly LabHost[];
  readonly links: readonly { readonly from: string; readonly to: string; readonly shape: Shape }[];
  /** Who shapes the links. `none`: all hosts are this machine's loopback. */
  readonly emulation: 'netem' | 'relay' | 'none';
  /** All that were started, also those that ended. */
  readonly processes: readonly LabProcess[];
  start(host: LabHost, name: string, command: readonly string[], env?: NodeJS.ProcessEnv): LabProcess;
  /** A port for a server on that host: the usual one, where each host has its own. */
  port(usual: number): Promise<number>;
  change(change: LinkChange): Promise<void>;
  close(): Promise<void>;
}

const program = fileURLToPath(new URL('./mininet/network.py', import.meta.url));

/** A network of Mininet. This process must have namespaces of its own: see `main.ts`. */
export async function startMininet(plan: NetworkPlan): Promise<LabNetwork> {
  const python = spawn('/usr/bin/python3', [program, JSON.stringify(plan)]);
  const ask = askLines(python);
  const built = (await ask()) as Pick<LabNetwork, 'hosts' | 'links' | 'emulation'>;
  const processes: LabProcess[] = [];
  return {
    ...built,
    processes,
    start(host, name, command, env) {
      const started = new LabProcess(name, host, ['mnexec', '-a', String(host.pid), ...command], env);
      processes.push(started);
      return started;
    },
    port: async (usual) => usual,
    async change(change) {
      const { error } = (await ask(change)) as { error?: string };
      if (error !== undefined) throw new Error(error);
    },
    async close() {
      await Promise.all(processes.map((process) => process.stop()));
      python.stdin.end();
    },
  };
}

/** Sends a line and resolves with the next line that comes. */
function askLines(python: ChildProcessWithoutNullStreams): (question?: object) => Promise<unknown> {
  const lines = createInterface({ input: python.stdout })[Symbol.asyncIterator]();
  let said = '';
  python.stderr.setEncoding('utf8').on('data', (text: string) => (said = (said + text).slice(-4_000)));
  return async (question) => {
    if (question !== undefined) python.stdin.write(`${JSON.stringify(question)}\n`);
    const { value, done } = await lines.next();
    if (done) throw new Error(`Mininet ended: ${said.trim() || 'it said nothing'}`);
    return JSON.parse(value) as unknown;
  };
}

/** No network: every host is the loopback. It runs anywhere, also without root. */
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
