import { readFileSync, readdirSync } from 'node:fs';
import type { Clock } from '../src/platform/clock.ts';
import type { HostRole, LabNetwork } from './network.ts';

/** Of a tick, in which Linux counts. */
const tickSeconds = 0.01;

const parts: Readonly<Record<HostRole, string>> = {
  client: 'clients',
  gateway: 'gateways',
  actors: 'actor nodes',
  projector: 'projections',
  nats: 'NATS',
  db: 'PostgreSQL',
};
/** This program, and the links that it emulates. */
const ownPart = 'network';
/** Programs that have nothing to do with the run. */
export const otherPrograms = 'other programs';

/** Long enough to see who works all the time. */
const lookSeconds = 4;

/** How many cores each part kept busy in a second. */
export type CpuSecond = Readonly<Record<string, number>>;

/** Measures each second until the signal comes. */
export async function measureCpu(
  { processes }: Pick<LabNetwork, 'processes'>,
  { clock, signal }: { clock: Clock; signal: AbortSignal },
): Promise<CpuSecond[]> {
  const seconds: CpuSecond[] = [];
  const begun = clock.monotonicMs();
  let [before, busyBefore, at] = [ticksOfProcesses(), busyTicks(), begun];
  for (;;) {
    await clock.sleep(begun + (seconds.length + 1) * 1_000 - clock.monotonicMs(), signal);
    if (signal.aborted) return seconds;
    const roles = new Map(processes.map(({ pid, host }) => [pid, host.role]));
    const [now, busy, time] = [ticksOfProcesses(), busyTicks(), clock.monotonicMs()];
    const cores = (ticks: number) => Math.round((1_000 * 100 * ticks * tickSeconds) / (time - at)) / 100;
    const used = new Map<string, number>();
    for (const [pid, { ticks }] of now) {
      const part = partOf(pid, now, roles);
      if (part !== undefined) used.set(part, (used.get(part) ?? 0) + ticks - (before.get(pid)?.ticks ?? 0));
    }
    const ours = [...used.values()].reduce((sum, ticks) => sum + ticks, 0);
    used.set(otherPrograms, Math.max(0, busy - busyBefore - ours));
    const second = Object.fromEntries([...used].map(([part, ticks]) => [part, cores(ticks)]));
    // More than one, where this program came late.
    while (seconds.length < Math.round((time - begun) / 1_000)) seconds.push(second);
    [before, busyBefore, at] = [now, busy, time];
  }
}

/** Cores that programs other than this one take now. */
export async function measureOthers(clock: Clock): Promise<number> {
  const over = new AbortController();
  const measuring = measureCpu({ processes: [] }, { clock, signal: over.signal });
  // A little later than the last second that counts.
  await clock.sleep(lookSeconds * 1_000 + 500);
  over.abort();
  return meanCpu(await measuring)[otherPrograms] ?? 0;
}

/** Means of some seconds. */
export function meanCpu(seconds: readonly CpuSecond[]): Readonly<Record<string, number>> {
  const names = [...new Set(seconds.flatMap((second) => Object.keys(second)))];
  const mean = (name: string) => seconds.reduce((sum, second) => sum + (second[name] ?? 0), 0) / seconds.length;
  return Object.fromEntries(names.map((name) => [name, Math.round(100 * mean(name)) / 100]));
}

type Processes = ReadonlyMap<number, { readonly parent: number; readonly ticks: number }>;

function ticksOfProcesses(): Processes {
  const found = new Map<number, { parent: number; ticks: number }>();
  for (const name of readdirSync('/proc')) {
    if (!/^\d+$/.test(name)) continue;
    try {
      const text = readFileSync(`/proc/${name}/stat`, 'utf8');
      // The name of the program stands in brackets and may have spaces. After it come the state, the parent, and so on.
      const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
      found.set(Number(name), { parent: Number(fields[1]), ticks: Number(fields[11]) + Number(fields[12]) });
    } catch {
      // It has just ended.
    }
  }
  return found;
}

function partOf(pid: number, all: Processes, roles: ReadonlyMap<number | undefined, HostRole>): string | undefined {
  for (let at: number | undefined = pid; at !== undefined && at !== 0; at = all.get(at)?.parent) {
    const role = roles.get(at);
    if (role !== undefined) return parts[role];
    if (at === process.pid) return ownPart;
  }
  return undefined;
}

/** Of the whole machine: all but idle, waiting for disks, and stolen by other machines. */
function busyTicks(): number {
  const [user, nice, system, , , interrupts, softInterrupts] = /^cpu +(.*)/
    .exec(readFileSync('/proc/stat', 'utf8'))![1]!
    .split(' ')
    .map(Number);
  return user! + nice! + system! + interrupts! + softInterrupts!;
}
