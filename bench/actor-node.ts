import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../test/support/wait-for.ts';
import { startProgram } from './program.ts';

export interface ActorNode {
  readonly pid: number;
  stop(): Promise<void>;
}

/** Runs `starling actors` as a child process. */
export async function startActorNode(env: Readonly<Record<string, string>>): Promise<ActorNode> {
  const node = startProgram(['actors', '--log-level', 'warn'], join(tmpdir(), `actors-${randomUUID()}.log`), env);
  await eventually(() => !node.isRunning() || node.output().includes('is ready'), 'the actor node is ready', 60_000);
  if (!node.isRunning()) throw new Error(`an actor node exited: ${node.output()}`);
  return node;
}
