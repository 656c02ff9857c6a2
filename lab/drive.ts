import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { LoadResult } from '../src/operations/load/run-load.ts';
import type { Latency } from '../src/operations/load/distribution.ts';
import type { Figures } from '../src/operations/load/measurements.ts';
import { settlesWithin, systemClock as clock } from '../src/platform/clock.ts';
import { Semaphore } from '../src/platform/semaphore.ts';
import { cpuLimitOf, limitCpu, limitedRoles, serversUnderTest } from './cpu-limit.ts';
import { measureCpu, type CpuSecond } from './cpu-meter.ts';
import { injectFault, placeFaults, type InjectedFault } from './faults.ts';
import type { LabProcess } from './lab-process.ts';
import { delaysToLastSubscriber } from './last-subscribers.ts';
import { mergeFigures, mergeResults } from './merge-results.ts';
import type { LabHost, LabNetwork, Shape } from './network.ts';
import type { LabOptions } from './options.ts';
import type { LabScenario } from './scenarios.ts';
import { starling, type LabServers } from './servers.ts';
import { meanOfStages, readStages, type Stage } from './stages.ts';

/** Starting more client processes at once would only make them compete for the CPU. */
const concurrentStarts = 12;
/** The timeout for all sign-ups. Hashing one password takes a server about 50 ms. */
const signUpMs = 600_000;
/** Determines the timeout of the warm-up. */
const warmUpActionMsMax = 20;
const drainMs = 120_000;
const progressIntervalMs = 5_000;

/** The results of all clients with the same link settings. */
export interface LinkResult {
  /** Undefined with `--network none`. */
  readonly shape: Shape | undefined;
  readonly hosts: number;
  readonly whole: Figures;
  /** Latency from a post to its last subscriber on such a link. */
  readonly toLast: Latency;
}

/** The measurements of a run. */
export interface RunMeasurements {
  readonly load: LoadResult;
  readonly faults: readonly InjectedFault[];
  /** Mean milliseconds. */
  readonly stages: Partial<Record<Stage, number>>;
  readonly lines: readonly LinkResult[];
  /** Latency from a post to its last subscriber. */
  readonly toLast: Latency;
  readonly cpu: readonly CpuSecond[];
  readonly stoppedEarly: boolean;
}

export interface DrivePorts {
  readonly network: LabNetwork;
  readonly servers: LabServers;
  /** Hosts for nodes that join during the run. */
  readonly spare: readonly LabHost[];
  readonly folder: string;
  readonly signal: AbortSignal;
  log(line: string): void;
}

/** Starts the clients, runs the load while injecting faults, and collects the results. */
export async function drive(options: LabOptions, scenario: LabScenario, ports: DrivePorts): Promise<RunMeasurements> {
  const { network, servers, folder, signal, log } = ports;
  const hosts = network.hosts.filter(({ role }) => role === 'client');
  log(`signing up ${options.clients} users`);
  const clients = await unlessStopped(signal, startClients(hosts, { options, scenario, ports }));
  const before = await readStages(network, servers);
  limitServers(options, ports);

  log(`running the load for ${options.seconds} s`);
  const [startMs, from, finished] = [performance.now(), new Date(), new AbortController()];
  const measuring = measureCpu(network, { clock, signal: finished.signal });
  for (const client of clients) client.writeLine('begin');
  const faults = await injectFaults(options, scenario, { ...ports, startMs });
  await Promise.race([allEnded(clients, (options.seconds + 60) * 1_000 + drainMs), aborted(signal)]);
  finished.abort();
  if (signal.aborted) await Promise.all(clients.map((client) => client.stop()));
  const stages = meanOfStages(before, await readStages(network, servers));
  const parts = await Promise.all(
    hosts.map((host) => readFile(resultOf(host, folder), 'utf8').then(JSON.parse as (text: string) => LoadResult, () => undefined)),
  );
  const failed = clients.find((_, index) => parts[index] === undefined);
  if (failed !== undefined && !signal.aborted) throw new Error(`${failed.name} produced no results:\n${failed.output.slice(-2_000)}`);
  const results = hosts.flatMap((host, index) => (parts[index] === undefined ? [] : [{ host, part: parts[index] }]));
  if (results.length === 0) throw new Error('stopped before there were results');
  const interval = { from, to: new Date(from.getTime() + options.seconds * 1_000) };
  const toLastOf = (group: typeof results) =>
    delaysToLastSubscriber(
      group.map(({ host }) => join(recordsOf(host, folder), 'pushes.ndjson')),
      interval,
    );
  const lines = await Promise.all(
    groupByLink(results, network).map(async ([shape, group]) => ({
      shape,
      hosts: group.length,
      whole: mergeFigures(group.map(({ part }) => part.whole)),
      toLast: await toLastOf(group),
    })),
  );
  const load = mergeResults(results.map(({ part }) => part));
  return { load, faults, stages, lines, toLast: await toLastOf(results), cpu: await measuring, stoppedEarly: signal.aborted };
}

export const recordsOf = (host: LabHost, folder: string): string => join(folder, 'records', host.name);
const resultOf = (host: LabHost, folder: string) => join(folder, `${host.name}.json`);

interface ClientOptions {
  readonly options: LabOptions;
  readonly scenario: LabScenario;
  readonly ports: DrivePorts;
}

/** Resolves when every user has finished the scenario's setup phase. */
async function startClients(hosts: readonly LabHost[], { options, scenario, ports }: ClientOptions): Promise<LabProcess[]> {
  const { network, servers, folder } = ports;
  const warmUpActions = (options.warmUp ?? 0) * serversUnderTest(options);
  const starting = new Semaphore(concurrentStarts);
  const allSignedUp = new AbortController();
  const progress = reportSignUps(options.clients, ports, allSignedUp.signal);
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
          'warm-up': warmUpActions,
          ...(options.inFlight !== undefined && { 'in-flight': options.inFlight * serversUnderTest(options) }),
          seed: options.seed,
          part: `${index + 1}/${hosts.length}`,
          out: resultOf(host, folder),
          records: recordsOf(host, folder),
        };
        const flags = Object.entries(given).flatMap(([name, value]) => [`--${name}`, String(value)]);
        // Clients run at a lower priority, to approximate separate machines. Otherwise 100 client processes would leave a gateway 1% of the
        // CPU.
        const client = network.start(host, host.name, ['nice', '-n', '10', process.execPath, starling, 'load', ...flags]);
        await client.waitForOutput(/Everybody has signed up/, signUpMs);
        return client;
      }),
    ),
  );
  allSignedUp.abort();
  await progress;
  if (warmUpActions > 0) ports.log(`warming up with ${warmUpActions} actions`);
  const warmUpMs = warmUpActions * warmUpActionMsMax;
  // All accounts exist now, so users can follow each other.
  for (const client of clients) client.writeLine('go on');
  await Promise.all(clients.map((client) => client.waitForOutput(/Everybody is there/, signUpMs + warmUpMs)));
  return clients;
}

/** Prints progress, because signing up a thousand users takes minutes. */
async function reportSignUps(users: number, { network, log }: DrivePorts, finished: AbortSignal): Promise<void> {
  for (;;) {
    await clock.sleep(progressIntervalMs, finished);
    if (finished.aborted) return;
    log(
      `${signedUp(network.processes.map(({ output }) => output)).toLocaleString('en-US')} of ${users.toLocaleString('en-US')} have signed up`,
    );
  }
}

/** Sums the latest progress line of each client process. */
export function signedUp(outputs: readonly string[]): number {
  const last = outputs.map((output) => [...output.matchAll(/signing up: ([\d,]+) of/g)].at(-1)?.[1] ?? '0');
  return last.reduce((sum, count) => sum + Number(count.replaceAll(',', '')), 0);
}

function limitServers(options: LabOptions, { network, folder, log }: DrivePorts): void {
  for (const role of limitedRoles) {
    const percent = cpuLimitOf(options, role);
    if (percent === undefined) continue;
    const servers = network.processes.filter(({ host, outcome }) => host.role === role && outcome === undefined);
    for (const { pid, host } of servers) limitCpu(pid!, { name: `${folder.split('-').at(-1)}-${host.name}`, percent });
    log(`limiting each ${role === 'gateway' ? 'gateway' : 'actor node'} to ${percent}% of a core`);
  }
}

function groupByLink<HostResult extends { readonly host: LabHost }>(
  results: readonly HostResult[],
  { links }: LabNetwork,
): [Shape | undefined, HostResult[]][] {
  const groups = new Map<string, [Shape | undefined, HostResult[]]>();
  for (const one of results) {
    const shape = links.find(({ from, to }) => [from, to].includes(one.host.name))?.shape;
    const key = JSON.stringify(shape);
    const group = groups.get(key);
    if (group) group[1].push(one);
    else groups.set(key, [shape, [one]]);
  }
  return [...groups.values()];
}

async function injectFaults(
  options: LabOptions,
  scenario: LabScenario,
  { network, servers, spare, signal, log, startMs }: DrivePorts & { startMs: number },
): Promise<InjectedFault[]> {
  const seconds = () => Math.round((performance.now() - startMs) / 100) / 10;
  const wait = (ms: number) => clock.sleep(Math.max(0, ms), signal);
  const placed = placeFaults(scenario.faults, { hosts: network.hosts, spare, seconds: options.seconds, seed: options.seed });
  return Promise.all(
    placed.map(async (placedFault) => {
      const { fault, host, from } = placedFault;
      const at = fault.role === 'cluster' ? `the cluster of ${host.name}` : host.name;
      await wait(from * 1_000 - (performance.now() - startMs));
      const began = seconds();
      log(`${fault.kind}: ${at}`);
      await injectFault(placedFault, {
        network,
        sleep: wait,
        kill: (on) => servers.killAll(on),
        restart: (on) => servers.startAll(on),
      });
      log(`restored: ${at}`);
      return { kind: fault.kind, at, from: began, to: seconds() };
    }),
  );
}

async function allEnded(clients: readonly LabProcess[], withinMs: number): Promise<void> {
  if (await settlesWithin(withinMs, Promise.all(clients.map(({ ended }) => ended)), clock)) return;
  throw new Error(`${clients.find(({ outcome }) => outcome === undefined)?.name} did not finish in time`);
}

/** Rejects as soon as the run is interrupted. Before the load starts, there are no results to save. */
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
