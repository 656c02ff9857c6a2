import { existsSync, mkdirSync, readFileSync, readdirSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

// Control groups of Linux give a process a share of a core. The first version has a tree for each resource, the second one for all.

const [first, second] = ['/sys/fs/cgroup/cpu', '/sys/fs/cgroup'];
const isFirst = existsSync(first);
const root = isFirst ? first : second;
const prefix = 'starling-lab-';
/** Short, so that a slow server is slow all the time and does not stand still now and then. The kernel takes shares from a millisecond on. */
const periodUs = 20_000;

export function canLimitCpu(): boolean {
  if (process.getuid?.() !== 0) return false;
  if (isFirst) return true;
  const controllers = join(second, 'cgroup.subtree_control');
  return existsSync(controllers) && readFileSync(controllers, 'utf8').split(/\s/).includes('cpu');
}

/** `percent`: of one core. */
export function limitCpu(pid: number, { name, percent }: { name: string; percent: number }): void {
  const group = join(root, `${prefix}${name}`);
  const quotaUs = (periodUs * percent) / 100;
  mkdirSync(group);
  const limits = isFirst ? { 'cpu.cfs_period_us': periodUs, 'cpu.cfs_quota_us': quotaUs } : { 'cpu.max': `${quotaUs} ${periodUs}` };
  for (const [file, value] of Object.entries(limits)) writeFileSync(join(group, file), String(value));
  writeFileSync(join(group, 'cgroup.procs'), String(pid));
}

/** Removes the groups of runs that are over, also of killed ones. The kernel keeps those with processes in them. */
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
