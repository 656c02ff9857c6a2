import { cpuLimitOf, type LimitedRole } from './cpu-limit.ts';
import { meanCpu, parts } from './cpu-meter.ts';
import type { LabResult } from './run.ts';
import { coresOf } from './verdict.ts';

/** Servers that use this much of their CPU limit have none to spare. */
export const saturatedPercent = 90;
/** Above this, anything else may have held the load back too. */
const sparePercentMax = 80;

export interface Saturation {
  /** Whether the limited servers, and nothing else, determined the throughput. */
  readonly isSaturated: boolean;
  /** Names what limited the run, or says that nothing did. */
  readonly reason: string;
  /** The mean CPU use of each role's servers, as a percentage of their limit, or of a core if they have none. */
  readonly gatewayPercent: number;
  readonly actorPercent: number;
}

/** Decides whether a run measured the capacity of its gateways and actor nodes. */
export function judgeSaturation(result: Pick<LabResult, 'about' | 'cpu'>): Saturation {
  const { about, cpu } = result;
  const used = meanCpu(cpu.slice(0, about.seconds));
  const limit = (role: LimitedRole) => (cpuLimitOf(about, role) ?? 100) / 100;
  const share = (name: string, cores: number, usedCores = used[name] ?? 0) => ({ name, percent: Math.round((100 * usedCores) / cores) });
  const gateways = share(parts.gateway, about.gateways * limit('gateway'));
  const actors = share(parts.actors, about.actors * limit('actors'));
  const total = Object.values(used).reduce((sum, cores) => sum + cores, 0);
  const busiest = gateways.percent >= actors.percent ? gateways : actors;
  const other = [
    share('machine', coresOf(result), total),
    share(parts.client, about.hosts),
    share(parts.projector, 1),
    share(parts.nats, about.nats),
    share(parts.db, 1),
  ].find(({ percent }) => percent > sparePercentMax);
  const { name, percent } = other ?? busiest;
  return {
    isSaturated: other === undefined && percent >= saturatedPercent,
    reason: `${name} at ${other === undefined && percent < saturatedPercent ? 'only ' : ''}${percent}% CPU`,
    gatewayPercent: gateways.percent,
    actorPercent: actors.percent,
  };
}
