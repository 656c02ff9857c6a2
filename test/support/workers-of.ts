import { readFile } from 'node:fs/promises';

/** Returns the pids of a node's workers: the projection worker first, then the gateways. */
export async function workersOf(pid: number): Promise<number[]> {
  const children = (await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8')).split(' ').filter(Boolean).map(Number);
  const commands = await Promise.all(children.map((child) => readFile(`/proc/${child}/cmdline`, 'utf8').catch(() => '')));
  return ['projections', 'gateway'].flatMap((role) => children.filter((_, index) => commands[index]!.includes(`worker.js\0${role}`)));
}
