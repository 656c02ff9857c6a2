import { launchStarling } from '../test/support/starling-process.ts';
import { eventually } from '../test/support/wait-for.ts';
import { cpuSecondsOf } from './cpu.ts';

export interface ActorNode {
  readonly pid: number;
  /** The total CPU time of all threads. */
  cpuSeconds(): Promise<number>;
  stop(): Promise<void>;
}

/** Runs `starling actors` as a child process. */
export async function startActorNode(env: Readonly<Record<string, string>>): Promise<ActorNode> {
  const { child, output, ended } = launchStarling(['actors', '--log-level', 'warn'], env);
  let hasExited = false;
  void ended.then(() => (hasExited = true));
  await eventually(() => hasExited || output().includes('is ready'), 'the actor node is ready', 60_000);
  if (hasExited) throw new Error(`an actor node exited: ${output()}`);
  return {
    pid: child.pid!,
    cpuSeconds: () => cpuSecondsOf(child.pid!),
    async stop() {
      child.kill('SIGTERM');
      await ended;
    },
  };
}
