import type { ErasureReport } from '../../src/operations/erase/run.ts';
import type { LocalNode } from '../../src/operations/run-node.ts';
import { reportProgress } from '../calls.ts';

export interface TimedErasure extends ErasureReport {
  /** The seconds that each phase took, in order. */
  readonly phases: Readonly<Record<string, number>>;
}

/** Runs the job behind `starling erase --grace 0`. */
export async function timeErasure(node: LocalNode): Promise<TimedErasure> {
  const phases: Record<string, number> = {};
  let [current, since] = ['starting', performance.now()];

  function enter(phase: string): void {
    const now = performance.now();
    phases[current] = (phases[current] ?? 0) + (now - since) / 1_000;
    if (phase !== current) reportProgress(`erasure: ${phase}`);
    [current, since] = [phase, now];
  }

  const job = { signal: new AbortController().signal, report: ({ phase }: { phase: string }) => enter(phase) };
  const report = (await node.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, job)) as ErasureReport;
  enter('done');
  return { ...report, phases };
}
