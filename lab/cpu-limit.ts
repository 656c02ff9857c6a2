import { existsSync, mkdirSync, readFileSync, readdirSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LabOptions } from './options.ts';

// Limits CPU use with Linux cgroups. cgroup v1 has one hierarchy per resource, and v2 has a unified one.

const [v1Root, v2Root] = ['/sys/fs/cgroup/cpu', '/sys/fs/cgroup'];
const isV1 = existsSync(v1Root);
const root = isV1 ? v1Root : v2Root;
const prefix = 'starling-lab-';
/** A short period slows a server down evenly instead of stalling it periodically. The kernel's minimum quota is 1 ms. */
const periodUs = 20_000;

export const limitedRoles = ['gateway', 'actors'] as const;
export type LimitedRole = (typeof limitedRoles)[number];

/** Returns the percentage of a core that each server of the role may use, or undefined if it has no limit. */
export function cpuLimitOf({ cpu, gatewayCpu, actorCpu }: LabOptions, role: LimitedRole): number | undefined {
  return (role === 'gateway' ? gatewayCpu : actorCpu) ?? cpu;
}

/**
 * Returns the number of servers whose capacity a run measures: the actor nodes if only they are limited, and otherwise the gateways. The
 * warm-up and the actions in flight grow with it. Otherwise each of four servers would run less optimized code than a single one, and read
 * fewer messages at a time.
 */
export function serversUnderTest(options: LabOptions): number {
  return options.actorCpu !== undefined && cpuLimitOf(options, 'gateway') === undefined ? options.actors : options.gateways;
}

export function canLimitCpu(): boolean {
  if (process.getuid?.() !== 0) return false;
  if (isV1) return true;
  const controllers = join(v2Root, 'cgroup.subtree_control');
  return existsSync(controllers) && readFileSync(controllers, 'utf8').split(/\s/).includes('cpu');
}

/** `percent` is a share of one core. */
export function limitCpu(pid: number, { name, percent }: { name: string; percent: number }): void {
  const group = join(root, `${prefix}${name}`);
  const quotaUs = (periodUs * percent) / 100;
  mkdirSync(group);
  const limits = isV1 ? { 'cpu.cfs_period_us': periodUs, 'cpu.cfs_quota_us': quotaUs } : { 'cpu.max': `${quotaUs} ${periodUs}` };
  for (const [file, value] of Object.entries(limits)) writeFileSync(join(group, file), String(value));
  writeFileSync(join(group, 'cgroup.procs'), String(pid));
}

/** Removes the cgroups of finished or killed runs. The kernel refuses to remove a group that still has processes. */
export function removeCpuLimits(): void {
  if (!existsSync(root)) return;
  for (const name of readdirSync(root))
    if (name.startsWith(prefix))
      try {
        rmdirSync(join(root, name));
      } catch {
        // Another run is using it.
      }
}
