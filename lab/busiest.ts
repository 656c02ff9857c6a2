import { meanCpu, parts } from './cpu-meter.ts';
import type { LabResult } from './run.ts';

export interface Utilization {
  readonly part: string;
  /** The mean CPU use of the part's servers, as a percentage of their limit, or of one core each if they have none. */
  readonly percent: number;
}

/** Returns the part of the system whose servers had the least CPU to spare during the load. */
export function findBusiest({ about, cpu }: Pick<LabResult, 'about' | 'cpu'>): Utilization {
  const used = meanCpu(cpu.slice(0, about.seconds));
  const limit = (about.cpu ?? 100) / 100;
  const availableCores = {
    [parts.gateway]: about.gateways * limit,
    [parts.actors]: about.actors * limit,
    [parts.projector]: 1,
    [parts.nats]: about.nats,
    [parts.db]: 1,
  };
  return Object.entries(availableCores)
    .map(([part, cores]) => ({ part, percent: Math.round((100 * (used[part] ?? 0)) / cores) }))
    .reduce((busiest, other) => (other.percent > busiest.percent ? other : busiest));
}
