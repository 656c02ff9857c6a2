import { launchStarling } from '../test/support/starling-process.ts';
import { eventually } from '../test/support/wait-for.ts';
import { cpuSecondsOf } from './cpu.ts';

export interface ActorNode {
  readonly pid: number;
  /** Seconds of CPU, of all threads, since it began. */
  cpuSeconds(): Promise<number>;
  stop(): Promise<void>;
}

/** One `starling actors`, as an operator starts it. */
export async function startActorNode(env: Readonly<Record<string, string>>): Promise<ActorNode> {
  const { child, output, ended } = launchStarling(['actors', '--log-level', 'warn'], env);
  let over = false;
  void ended.then(() => (over = true));
  await eventually(() => over || output().includes('is ready'), 'the actor node is ready', 60_000);
  if (over) throw new Error(`an actor node ended: ${output()}`);
  return {
    pid: child.pid!,
    cpuSeconds: () => cpuSecondsOf(child.pid!),
    async stop() {
      child.kill('SIGTERM');
      await ended;
    },
  };
}
