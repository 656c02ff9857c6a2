import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LoadResult } from '../src/operations/load/run-load.ts';
import type { Latency } from '../src/operations/load/distribution.ts';
import type { Figures } from '../src/operations/load/measurements.ts';
import { settlesWithin, systemClock as clock } from '../src/platform/clock.ts';
import { Semaphore } from '../src/platform/semaphore.ts';
import { limitCpu } from './cpu-limit.ts';
import { measureCpu } from './cpu-meter.ts';
import type { CpuSecond } from './cpu-meter.ts';
import { injectFault, placeFaults } from './faults.ts';
import type { HappenedFault } from './faults.ts';
import type { LabProcess } from './lab-process.ts';
import { delaysToLastSubscriber } from './last-subscribers.ts';
import { mergeFigures, mergeResults } from './merge-results.ts';
import type { LabHost, LabNetwork, Shape } from './network.ts';
import type { LabOptions } from './options.ts';
import type { LabScenario } from './scenarios.ts';
import { starling } from './servers.ts';
import type { LabServers } from './servers.ts';
import { meanOfStages, readStages } from './stages.ts';
import type { Stage } from './stages.ts';

/** Programs of clients that start at the same time: more would only wait for each other. */
const startTogether = 12;
/** Everybody signs up within it: a password takes a server a twentieth of a second. */
const signUpMs = 600_000;
const drainMs = 120_000;
const progressEveryMs = 5_000;

/** What the clients saw who have the same kind of line. */
export interface LineResult {
  /** Undefined without a network of its own. */
  readonly shape: Shape | undefined;
  readonly hosts: number;
  readonly whole: Figures;
  /** From a post until the last subscriber behind such a line had it. */
  readonly toLast: Latency;
}

/** How a run went. */
export interface Driven {
  readonly load: LoadResult;
  readonly faults: readonly HappenedFault[];
  /** Mean milliseconds. */
  readonly stages: Partial<Record<Stage, number>>;
  readonly lines: readonly LineResult[];
  /** From a post until the last of all subscribers had it. */
  readonly toLast: Latency;
  readonly cpu: readonly CpuSecond[];
  readonly stoppedEarly: boolean;
}

export interface DrivePorts {
  readonly network: LabNetwork;
  readonly servers: LabServers;
  /** Hosts of nodes that are still to join. */
  readonly spare: readonly LabHost[];
  readonly folder: string;
  readonly signal: AbortSignal;
  say(line: string): void;
}

/** Starts the clients, lets them act while the faults come, and gathers what they saw. */
export async function drive(options: LabOptions, scenario: LabScenario, ports: DrivePorts): Promise<Driven> {
  const { network, servers, folder, signal, say } = ports;
  const hosts = network.hosts.filter(({ role }) => role === 'client');
  say(`${options.clients} users sign up`);
  const clients = await unlessStopped(signal, startClients(hosts, { options, scenario, ports }));
  const before = await readStages(network, servers);
  if (options.cpu !== undefined) limitServers(options.cpu, ports);

  say(`the turns begin, for ${options.seconds} s`);
  const [begun, from, over] = [performance.now(), new Date(), new AbortController()];
  const measuring = measureCpu(network, { clock, signal: over.signal });
  for (const client of clients) client.tell('begin');
  const faults = await letFaultsHappen(options, scenario, { ...ports, begun });
  await Promise.race([allEnded(clients, (options.seconds + 60) * 1_000 + drainMs), aborted(signal)]);
  over.abort();
  if (signal.aborted) await Promise.all(clients.map((client) => client.stop()));
  const stages = meanOfStages(before, await readStages(network, servers));
  const parts = await Promise.all(
    hosts.map((host) => readFile(resultOf(host, folder), 'utf8').then(JSON.parse as (text: string) => LoadResult, () => undefined)),
  );
  const silent = clients.find((_, index) => parts[index] === undefined);
  if (silent !== undefined && !signal.aborted) throw new Error(`${silent.name} gave no results:\n${silent.output.slice(-2_000)}`);
  const told = hosts.flatMap((host, index) => (parts[index] === undefined ? [] : [{ host, part: parts[index] }]));
  if (told.length === 0) throw new Error('stopped before there were results');
  const acted = { from, to: new Date(from.getTime() + options.seconds * 1_000) };
  const toLastOf = (some: typeof told) =>
    delaysToLastSubscriber(
      some.map(({ host }) => join(recordsOf(host, folder), 'pushes.ndjson')),
      acted,
    );
  const lines = await Promise.all(
    groupByLine(told, network).map(async ([shape, some]) => ({
      shape,
      hosts: some.length,
      whole: mergeFigures(some.map(({ part }) => part.whole)),
      toLast: await toLastOf(some),
    })),
  );
  const load = mergeResults(told.map(({ part }) => part));
  return { load, faults, stages, lines, toLast: await toLastOf(told), cpu: await measuring, stoppedEarly: signal.aborted };
}

export const recordsOf = (host: LabHost, folder: string): string => join(folder, 'records', host.name);
const resultOf = (host: LabHost, folder: string) => join(folder, `${host.name}.json`);

interface ClientsAbout {
  readonly options: LabOptions;
  readonly scenario: LabScenario;
  readonly ports: DrivePorts;
}

/** Resolves when all users have done what comes once. */
async function startClients(hosts: readonly LabHost[], { options, scenario, ports }: ClientsAbout): Promise<LabProcess[]> {
  const { network, servers, folder } = ports;
  const starting = new Semaphore(startTogether);
  const allAreThere = new AbortController();
  const progress = reportSignUps(options.clients, ports, allAreThere.signal);
  const clients = await Promise.all(
    hosts.map((host, index) =>
      starting.run(async () => {
        const given = {
          url: servers.urls[index % servers.urls.length]!,
          scenario: scenario.load,
          users: options.clients,
          rate: options.rate,
          duration: options.seconds,
          ...(options.ramp !== undefined && { ramp: options.ramp }),
          seed: options.seed,
          part: `${index + 1}/${hosts.length}`,
          out: resultOf(host, folder),
          records: recordsOf(host, folder),
        };
        const flags = Object.entries(given).flatMap(([name, value]) => [`--${name}`, String(value)]);
        // Servers go first, as if clients had machines of their own: a hundred programs would leave a gateway a hundredth of the machine.
        const client = network.start(host, host.name, ['nice', '-n', '10', process.execPath, starling, 'load', ...flags]);
        await client.says(/Everybody has signed up/, signUpMs);
        return client;
      }),
    ),
  );
  allAreThere.abort();
  await progress;
  // Now those are there whom others want to follow.
  for (const client of clients) client.tell('go on');
  await Promise.all(clients.map((client) => client.says(/Everybody is there/, signUpMs)));
  return clients;
}

/** A password takes a server its time, so a thousand users take minutes. */
async function reportSignUps(users: number, { network, say }: DrivePorts, over: AbortSignal): Promise<void> {
  for (;;) {
    await clock.sleep(progressEveryMs, over);
    if (over.aborted) return;
    say(
      `${signedUp(network.processes.map(({ output }) => output)).toLocaleString('en-US')} of ${users.toLocaleString('en-US')} have signed up`,
    );
  }
}

/** By what the programs of clients have said last. */
export function signedUp(outputs: readonly string[]): number {
  const last = outputs.map((output) => [...output.matchAll(/signing up: ([\d,]+) of/g)].at(-1)?.[1] ?? '0');
  return last.reduce((sum, count) => sum + Number(count.replaceAll(',', '')), 0);
}

function limitServers(percent: number, { network, folder, say }: DrivePorts): void {
  const servers = network.processes.filter(({ host, outcome }) => ['gateway', 'actors'].includes(host.role) && outcome === undefined);
  for (const { pid, host } of servers) limitCpu(pid!, { name: `${folder.split('-').at(-1)}-${host.name}`, percent });
  say(`each gateway and actor node has ${percent} % of a core`);
}

function groupByLine<Told extends { readonly host: LabHost }>(told: readonly Told[], { links }: LabNetwork): [Shape | undefined, Told[]][] {
  const groups = new Map<string, [Shape | undefined, Told[]]>();
  for (const one of told) {
    const shape = links.find(({ from, to }) => [from, to].includes(one.host.name))?.shape;
    const key = JSON.stringify(shape);
    const group = groups.get(key);
    if (group) group[1].push(one);
    else groups.set(key, [shape, [one]]);
  }
  return [...groups.values()];
}

async function letFaultsHappen(
  options: LabOptions,
  scenario: LabScenario,
  { network, servers, spare, signal, say, begun }: DrivePorts & { begun: number },
): Promise<HappenedFault[]> {
  const seconds = () => Math.round((performance.now() - begun) / 100) / 10;
  const wait = (ms: number) => clock.sleep(Math.max(0, ms), signal);
  const placed = placeFaults(scenario.faults, { hosts: network.hosts, spare, seconds: options.seconds, seed: options.seed });
  return Promise.all(
    placed.map(async (placedFault) => {
      const { fault, host, from } = placedFault;
      const at = fault.role === 'cluster' ? `the cluster of ${host.name}` : host.name;
      await wait(from * 1_000 - (performance.now() - begun));
      const began = seconds();
      say(`${fault.kind}: ${at}`);
      await injectFault(placedFault, {
        network,
        sleep: wait,
        kill: (on) => servers.killAll(on),
        restart: (on) => servers.startAll(on),
      });
      say(`healed: ${at}`);
      return { kind: fault.kind, at, from: began, to: seconds() };
    }),
  );
}

async function allEnded(clients: readonly LabProcess[], withinMs: number): Promise<void> {
  if (await settlesWithin(withinMs, Promise.all(clients.map(({ ended }) => ended)), clock)) return;
  throw new Error(`${clients.find(({ outcome }) => outcome === undefined)?.name} did not come to an end`);
}

/** Stops waiting when the run is stopped: until the turns begin there is nothing to keep. */
export function unlessStopped<T>(signal: AbortSignal, work: Promise<T>): Promise<T> {
  const stopped = aborted(signal).then(() => {
    throw new Error('stopped before there were results');
  });
  return Promise.race([work, stopped]);
}

function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    signal.addEventListener('abort', () => resolve(), { once: true });
  });
}
