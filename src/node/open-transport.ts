import type { Clock } from '../platform/clock.ts';
import type { Config } from '../config/config.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Random } from '../platform/random.ts';
import { createLocalTransport } from '../transport/local-transport.ts';
import type { Transport } from '../transport/transport.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

/** Connects to NATS if it is configured, and otherwise creates an in-process transport. */
export async function openTransport(
  { natsUrl, natsFiles }: Config,
  ports: { nodeId: string; clock: Clock; random: Random; logger: Logger; metrics: Metrics },
  stack: ShutdownStack,
): Promise<Transport> {
  const transport =
    natsUrl === undefined
      ? createLocalTransport(ports)
      : // Imported lazily because the NATS client is large.
        await (
          await import('../transport/nats-transport.ts')
        ).connectNats({
          ...ports,
          servers: natsUrl,
          files: natsFiles,
          name: `starling ${ports.nodeId}`,
        });
  stack.push('transport', () => transport.close());
  return transport;
}
