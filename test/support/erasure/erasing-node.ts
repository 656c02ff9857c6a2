import { expect } from 'vitest';
import { requestOperation } from '../../../src/operations/control/client.ts';
import type { OperationContext } from '../../../src/operations/runtime/context.ts';
import type { OperationFailed } from '../../../src/operations/runtime/operation-failed.ts';
import type { ErasureStatus } from '../../../src/node/findings/erasure-status.ts';
import { controlSocketOf } from '../../../src/platform/disk/data-directory.ts';
import { endOrphans, runStarling, startStarling, type Finished, type StarlingOptions, type StarlingProcess } from '../starling-process.ts';
import { eventually } from '../wait-for.ts';

/** A Starling process that can be restarted, and whose erasures can be interrupted. */
export interface ErasingNode {
  readonly dataDirectory: string;
  readonly process: StarlingProcess;
  /** Starts the process again after it has ended, optionally with more environment variables. */
  restart(env?: StarlingOptions['env']): Promise<void>;
  ready(): Promise<unknown>;
  run(...args: string[]): Promise<Finished>;
  /** Runs a command that must succeed, and returns its output. */
  succeed(...args: string[]): Promise<string>;
  status(): Promise<ErasureStatus>;
  /** Completes an erasure, and returns the phases that it reported. */
  listPhases(): Promise<string[]>;
  /**
   * Starts an erasure, and causes `fault` when it reports `phase`. The process is suspended meanwhile, so that it cannot outrun a slow fault.
   * Returns the erasure's error, or undefined if it completed.
   */
  interrupt(phase: string, fault: () => Promise<unknown>): Promise<OperationFailed | undefined>;
  remove(): Promise<void>;
}

/** A run reports these only if it has to wait. */
const occasionalPhase = /^read models$|^waiting (?!for NATS)/;

export async function startErasingNode(options: StarlingOptions): Promise<ErasingNode> {
  const { dataDirectory } = options;
  let env = options.env ?? {};
  let running = await startStarling(options);

  const ready = () => eventually(async () => (await fetch(`${running.url}/readyz`)).ok, 'the node is ready', 90_000, 50);
  const run = (...args: string[]) => runStarling([...args, '--data', dataDirectory], { env, timeoutMs: 180_000 });

  /** The command prints a phase only once it is over, so this reads the progress from the control socket. */
  async function request(job: 'erase' | 'status', args: Record<string, unknown>, report: OperationContext['report'] = () => undefined) {
    return requestOperation(
      await controlSocketOf(dataDirectory),
      { job, arguments: args },
      { signal: new AbortController().signal, report },
    );
  }

  async function whileSuspended(fault: () => Promise<unknown>): Promise<void> {
    running.signal('SIGSTOP');
    await fault().finally(() => running.signal('SIGCONT'));
  }

  await ready();
  return {
    dataDirectory,
    get process() {
      return running;
    },
    ready,
    run,
    async restart(more) {
      env = { ...env, ...more };
      running = await startStarling({ ...options, env });
      await ready();
    },
    async succeed(...args) {
      const { exitCode, output } = await run(...args);
      expect(exitCode, output).toBe(0);
      return output;
    },
    status: async () => ((await request('status', {})) as { erasure: ErasureStatus }).erasure,
    async listPhases() {
      const phases = new Set<string>();
      await request('erase', { graceMs: 0 }, ({ phase }) => phases.add(phase));
      return [...phases].filter((phase) => !occasionalPhase.test(phase));
    },
    async interrupt(phase, fault) {
      let injected: Promise<void> | undefined;
      const error = await request('erase', { graceMs: 0 }, (progress) => {
        if (progress.phase === phase) injected ??= whileSuspended(fault);
      }).then(
        () => undefined,
        (cause: unknown) => cause as OperationFailed,
      );
      if (injected === undefined) throw new Error(`the erasure ended before "${phase}"`, { cause: error });
      await injected;
      return error;
    },
    async remove() {
      await running.kill();
      await endOrphans(dataDirectory);
    },
  };
}
