import type { Clock } from '../platform/clock.ts';
import { createThrottle, type Throttle } from '../platform/throttle.ts';
import type { Stop, Transport } from '../transport/transport.ts';
import { subscribeActivity } from './activity-reports.ts';

/** Throttles jobs based on the load that all gateways report, because they share the log and the database with this node. */
export async function watchThrottle(ports: {
  readonly transport: Transport;
  readonly space: string;
  readonly clock: Clock;
}): Promise<Throttle & { readonly stop: Stop }> {
  const throttle = createThrottle(ports.clock, () => performance.eventLoopUtilization().active);
  const secondsByNode = new Map<string, number>();
  const stop = await subscribeActivity(ports, ({ nodeId, servedSeconds }) => {
    const before = secondsByNode.get(nodeId) ?? servedSeconds;
    secondsByNode.set(nodeId, servedSeconds);
    if (servedSeconds > before) throttle.recordServed((servedSeconds - before) * 1_000);
  });
  return { ...throttle, stop };
}
