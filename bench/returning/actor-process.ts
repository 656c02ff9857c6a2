import type { LocalNode } from '../../src/operations/run-node.ts';
import { built } from '../built.ts';
import { serveCalls } from '../calls.ts';

// An actor node that can be stopped and started within one process. It then has no actor in memory, but its code is still optimized, as on
// a node that has been running for days.

let node: LocalNode | undefined;

const handlers = {
  async start({ directory, env }: { directory: string; env: Readonly<Record<string, string>> }): Promise<void> {
    const { readConfig } = await built('dist/config/config.js');
    const { createLogger } = await built('dist/platform/logger.js');
    const { runNode } = await built('dist/operations/run-node.js');
    node = await runNode(readConfig({ data: directory, label: 'bench' }, env), ['actors'], createLogger('warn'));
  },

  async stop(): Promise<void> {
    await node?.stop();
    node = undefined;
  },
};
export type ActorCalls = typeof handlers;

serveCalls(handlers, () => handlers.stop());
