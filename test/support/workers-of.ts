import { readFile } from 'node:fs/promises';

/** The pids of the worker processes of a node: that of the read models, then the gateways. */
export async function workersOf(pid: number): Promise<number[]> {
  const children = (await readFile(`/proc/${pid}/task/${pid}/children`, 'utf8')).split(' ').filter(Boolean).map(Number);
  const commands = await Promise.all(children.map((child) => readFile(`/proc/${child}/cmdline`, 'utf8').catch(() => '')));
  return ['projections', 'gateway'].flatMap((role) => children.filter((_, index) => commands[index]!.includes(`worker.js\0${role}`)));
}
