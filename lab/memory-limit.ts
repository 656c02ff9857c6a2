import { randomUUID } from 'node:crypto';
import { accessSync, constants, existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

// Limits memory use with Linux cgroups, as a container does: the limit includes the page cache, and there is no swap.

export interface MemoryLimit {
  /** Wraps a command, so that it starts under the limit. It keeps its pid, and its descendants share the limit. */
  command(command: readonly string[]): [string, ...string[]];
  /** Moves a running process, without its children. What it has already allocated does not count. */
  add(pid: number): void;
  read(): MemoryUse;
  /** Call this after the processes have exited, or else it happens when this process exits. */
  remove(): void;
}

export interface MemoryUse {
  /** The highest use so far, including the page cache. Undefined with cgroup v2 before Linux 5.19. */
  readonly peakBytes: number | undefined;
  /** The current heaps and stacks, which the kernel cannot reclaim. */
  readonly anonymousBytes: number;
  /** Shared memory, such as PostgreSQL's buffers, and files in a tmpfs. The kernel cannot reclaim these either. */
  readonly sharedBytes: number;
  /** How many processes the kernel has killed for exceeding the limit. */
  readonly oomKills: number;
}

const [v1Root, v2Root] = ['/sys/fs/cgroup/memory', '/sys/fs/cgroup'];
const isV1 = existsSync(v1Root);
const names = isV1
  ? { limit: 'limit_in_bytes', swap: 'memsw.limit_in_bytes', peak: 'max_usage_in_bytes', events: 'oom_control', anonymous: 'rss' }
  : { limit: 'max', swap: 'swap.max', peak: 'peak', events: 'events', anonymous: 'anon' };

export const canLimitMemory = (): boolean => findParent() !== undefined;

/** @throws unless `canLimitMemory`. */
export function limitMemory(bytes: number): MemoryLimit {
  const parent = findParent();
  if (parent === undefined) throw new Error('a memory limit requires root and the cgroup memory controller, and one of them is missing');
  const group = join(parent, `starling-${randomUUID()}`);
  const members = join(group, 'cgroup.procs');
  const fileOf = (name: string) => join(group, `memory.${name}`);
  const fieldOf = (name: string, key: string) => Number(new RegExp(`^${key} (\\d+)$`, 'm').exec(readFileSync(fileOf(name), 'utf8'))![1]);
  const remove = () => {
    try {
      rmdirSync(group);
      process.off('exit', remove);
    } catch {
      // The kernel refuses to remove a group that still has processes.
    }
  };
  mkdirSync(group);
  process.on('exit', remove);
  writeFileSync(fileOf(names.limit), String(bytes));
  // In v1, this limit applies to the sum of memory and swap.
  if (existsSync(fileOf(names.swap))) writeFileSync(fileOf(names.swap), String(isV1 ? bytes : 0));
  return {
    command: (command) => ['sh', '-c', 'echo $$ > "$0" && exec "$@"', members, ...command],
    add: (pid) => writeFileSync(members, String(pid)),
    read: () => ({
      peakBytes: existsSync(fileOf(names.peak)) ? Number(readFileSync(fileOf(names.peak), 'utf8')) : undefined,
      anonymousBytes: fieldOf('stat', names.anonymous),
      sharedBytes: fieldOf('stat', 'shmem'),
      oomKills: fieldOf(names.events, 'oom_kill'),
    }),
    remove,
  };
}

/**
 * Returns this process's own group, so that its limits still apply. In v2, a group with processes cannot pass the controller on, so the
 * nearest ancestor that does is used.
 */
function findParent(): string | undefined {
  try {
    const own = (isV1 ? /^\d+:memory:(.*)$/m : /^0::(.*)$/m).exec(readFileSync('/proc/self/cgroup', 'utf8'))![1]!;
    let parent = join(isV1 ? v1Root : v2Root, own);
    if (!isV1) while (!/\bmemory\b/.test(readFileSync(join(parent, 'cgroup.subtree_control'), 'utf8'))) parent = dirname(parent);
    accessSync(parent, constants.W_OK);
    return parent;
  } catch {
    // The machine has no cgroups, no group has the controller, or this user may not create a group.
    return undefined;
  }
}
