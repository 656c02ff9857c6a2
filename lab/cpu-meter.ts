import { readFileSync, readdirSync } from 'node:fs';
import type { Clock } from '../src/platform/clock.ts';
import type { HostRole, LabNetwork } from './network.ts';

/** The unit of CPU times in /proc. */
const tickSeconds = 0.01;

export const parts: Readonly<Record<HostRole, string>> = {
  client: 'clients',
  gateway: 'gateways',
  actors: 'actor nodes',
  projector: 'projections',
  nats: 'NATS',
  db: 'PostgreSQL',
};
/** The lab process itself, including link emulation. */
const ownPart = 'network';
/** Processes unrelated to the run. */
export const otherPrograms = 'other programs';

/** Long enough to detect sustained load. */
const sampleSeconds = 4;

/** The cores used by each component during one second. */
export type CpuSecond = Readonly<Record<string, number>>;

/** Samples CPU use every second until the signal aborts. */
export async function measureCpu(
  { processes }: Pick<LabNetwork, 'processes'>,
  { clock, signal }: { clock: Clock; signal: AbortSignal },
): Promise<CpuSecond[]> {
  const seconds: CpuSecond[] = [];
  const startMs = clock.monotonicMs();
  let [before, busyBefore, at] = [ticksOfProcesses(), busyTicks(), startMs];
  for (;;) {
    await clock.sleep(startMs + (seconds.length + 1) * 1_000 - clock.monotonicMs(), signal);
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
    // Repeat the sample if this process woke up late.
    while (seconds.length < Math.round((time - startMs) / 1_000)) seconds.push(second);
    [before, busyBefore, at] = [now, busy, time];
  }
}

/** Returns the number of cores that other programs are currently using. */
export async function measureOthers(clock: Clock): Promise<number> {
  const finished = new AbortController();
  const measuring = measureCpu({ processes: [] }, { clock, signal: finished.signal });
  // Wait slightly longer, so that the last sample is included.
  await clock.sleep(sampleSeconds * 1_000 + 500);
  finished.abort();
  return meanCpu(await measuring)[otherPrograms] ?? 0;
}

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
      // The program name is in parentheses and may contain spaces. It is followed by the state, the parent pid, and so on.
      const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
      found.set(Number(name), { parent: Number(fields[1]), ticks: Number(fields[11]) + Number(fields[12]) });
    } catch {
      // The process has just exited.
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

/** The machine's total CPU time, excluding idle, iowait and steal. */
function busyTicks(): number {
  const [user, nice, system, , , interrupts, softInterrupts] = /^cpu +(.*)/
    .exec(readFileSync('/proc/stat', 'utf8'))![1]!
    .split(' ')
    .map(Number);
  return user! + nice! + system! + interrupts! + softInterrupts!;
}
