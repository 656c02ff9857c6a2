import { execFileSync } from 'node:child_process';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { cpus, totalmem } from 'node:os';
import { join } from 'node:path';
import { drive, recordsOf, unlessStopped, type RunMeasurements } from './drive.ts';
import { measureNetwork, type MeasuredPath } from './measure-network.ts';
import { startLoopback, startMininet, type LabNetwork, type NetworkPlan } from './network.ts';
import type { LabOptions } from './options.ts';
import { labScenarios, type LabScenario } from './scenarios.ts';
import { starling, startServers, type LabServers } from './servers.ts';

/** What `starling verify --json` prints. */
export interface Verified {
  readonly sound: boolean;
  readonly looked: Readonly<Record<string, Readonly<Record<string, number>>>>;
  readonly faults: readonly { readonly section: string; readonly says: string; readonly count: number }[];
}

export interface LabResult extends RunMeasurements {
  readonly about: LabOptions & { readonly says: string; readonly commit: string; readonly machine: string; readonly at: string };
  readonly network: Pick<LabNetwork, 'hosts' | 'links' | 'emulation'> & { readonly measured: readonly MeasuredPath[] };
  /** The result of `starling verify`. Undefined if the run was interrupted or verify failed to run. */
  readonly verified: Verified | undefined;
  /** The reason why verify produced no result. */
  readonly unverified?: string;
}

/** `folder` is the working directory of the servers and clients. */
export async function runLab(
  options: LabOptions,
  folder: string,
  ports: { signal: AbortSignal; log(line: string): void },
): Promise<LabResult> {
  const { log, signal } = ports;
  const scenario: LabScenario = labScenarios[options.scenario] ?? { says: 'a custom scenario', load: options.scenario, faults: [] };
  const plan = planOf(options, scenario);
  log(`${plan.topology}: ${options.hosts} client hosts, ${JSON.stringify(plan.parameters.servers)}`);
  const network = options.network === 'none' ? startLoopback(plan) : await unlessStopped(signal, startMininet(plan));
  try {
    const measured = await unlessStopped(signal, measureNetwork(network));
    for (const { from, to, rttMs, loss } of measured) log(`${from} to ${to}: ${rttMs} ms, ${loss}% loss (${network.emulation})`);
    const spare = network.hosts.filter(({ role }) => role === 'actors').slice(options.actors);
    const running: LabNetwork = { ...network, hosts: network.hosts.filter((host) => !spare.includes(host)) };
    const servers = await unlessStopped(signal, startServers(running, { folder, label: `lab: ${options.scenario}`, onProgress: log }));
    const measurements = await drive(options, scenario, { ...ports, network, servers, spare, folder });
    const { stoppedEarly, load } = measurements;
    if (!stoppedEarly) log('verifying the log and the read models');
    const checked = stoppedEarly ? { verified: undefined } : await verify(network, servers, folder);
    const about = { ...options, says: scenario.says, commit: commitOfSource(), machine: machine(), at: load.startedAt };
    const { hosts, links, emulation } = network;
    return { about, network: { hosts, links, emulation, measured }, ...measurements, ...checked };
  } finally {
    await network.close();
  }
}

function planOf(options: LabOptions, { faults, lines }: LabScenario): NetworkPlan {
  const joining = faults.filter(({ kind }) => kind === 'node joins').length;
  // The log needs three servers to survive the loss of one.
  const nats = faults.some(({ role }) => role === 'nats') ? Math.max(3, options.nats) : options.nats;
  const { delay, jitter, loss, clientMbit } = options;
  return {
    topology: options.topology,
    parameters: {
      servers: { db: 1, nats, actors: options.actors + joining, projector: 1, gateway: options.gateways },
      hosts: options.hosts,
      ...(delay !== undefined && { delay_ms: delay }),
      ...(jitter !== undefined && { jitter_ms: jitter }),
      ...(loss !== undefined && { loss }),
      ...(clientMbit !== undefined && { client_mbit: clientMbit }),
      ...(lines !== undefined && { lines }),
    },
  };
}

/** Runs `starling verify` on the log, the read models and the clients' records. */
async function verify(network: LabNetwork, { env }: LabServers, folder: string): Promise<Pick<LabResult, 'verified' | 'unverified'>> {
  const host = network.hosts.find(({ role }) => role === 'db')!;
  const gather = async (name: string) => {
    const file = join(folder, name);
    const records = network.hosts.filter(({ role }) => role === 'client').map((client) => join(recordsOf(client, folder), name));
    await writeFile(file, (await Promise.all(records.map((record) => readFile(record, 'utf8').catch(() => '')))).join(''));
    return file;
  };
  const records = ['--acknowledged', await gather('acknowledged.ndjson'), '--pushes', await gather('pushes.ndjson')];
  const out = join(folder, 'verified.json');
  await mkdir(join(folder, 'verify'), { recursive: true });
  const command = [process.execPath, starling, 'verify', '--json', '--users', '200', ...records].map((word) => `'${word}'`).join(' ');
  const checking = network.start(host, 'verify', ['sh', '-c', `cd ${join(folder, 'verify')} && ${command} > ${out}`], env);
  await checking.ended;
  try {
    return { verified: JSON.parse(await readFile(out, 'utf8')) as Verified };
  } catch {
    return { verified: undefined, unverified: checking.output.trim().slice(-2_000) || `it exited with ${checking.outcome}` };
  }
}

function machine(): string {
  const [cpu] = cpus();
  return `${cpus().length} cores (${cpu?.model.trim()}), ${Math.round(totalmem() / 2 ** 30)} GB, Node ${process.version}`;
}

function commitOfSource(): string {
  try {
    return execFileSync('git', ['rev-parse', '--short=7', 'HEAD'], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
  } catch {
    return 'unknown';
  }
}
