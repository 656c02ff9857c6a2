import type { StatusReport } from '../../src/operations/status/node-status.ts';
import { eventually } from './wait-for.ts';
import type { WholeSystem } from './whole-system.ts';

export function statusOf(system: WholeSystem): Promise<StatusReport> {
  return system.runOperation(
    { job: 'status', arguments: {} },
    { signal: new AbortController().signal, report: () => undefined },
  ) as Promise<StatusReport>;
}

/** Waits for the warning of `starling status` that contains this text. */
export function warningAbout(system: WholeSystem, text: string): Promise<string> {
  return eventually(async () => (await statusOf(system)).warnings.find((line) => line.includes(text)), `status mentions "${text}"`);
}

export async function untilNoWarnings(system: WholeSystem): Promise<void> {
  await eventually(async () => (await statusOf(system)).warnings.length === 0, 'status has no warnings');
}

/** Waits until the metric behind the alert has this value. */
export async function untilAlertIs(system: WholeSystem, dependency: string, value: 0 | 1): Promise<void> {
  const line = `starling_dependency_failing{dependency="${dependency}"} ${value}`;
  await eventually(async () => (await system.node.metrics.text()).includes(line), line, 10_000, 100);
}
