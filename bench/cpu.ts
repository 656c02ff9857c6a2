import { readFile, readdir } from 'node:fs/promises';

/** The total user and system CPU time of a process and its descendants, in seconds. */
export async function cpuSecondsOf(pid: number): Promise<number> {
  const numbers = (await readdir('/proc')).filter((name) => /^\d+$/.test(name));
  const all = (await Promise.all(numbers.map(readTimes))).filter((times) => times !== undefined);
  const secondsOf = (id: number): number =>
    all.reduce((sum, { pid: other, parent, seconds }) => sum + (other === id ? seconds : 0) + (parent === id ? secondsOf(other) : 0), 0);
  return secondsOf(pid);
}

interface Times {
  readonly pid: number;
  readonly parent: number;
  readonly seconds: number;
}

/** Undefined when the process has ended. */
async function readTimes(pid: string): Promise<Times | undefined> {
  const stat = await readFile(`/proc/${pid}/stat`, 'utf8').catch(() => '');
  if (stat === '') return undefined;
  // The fields follow the name in parentheses. Times are in hundredths of a second: user and system time of the process, then of its exited
  // children.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const hundredths = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return { pid: Number(pid), parent: Number(fields[1]), seconds: hundredths / 100 };
}
