import { positionParameter } from '../../../src/events/position.ts';
import type { FederatingJobServices } from '../../../src/network/federation/server/services.ts';
import { freePorts } from '../../../src/operations/cluster/free-ports.ts';
import { eventually } from '../wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../whole-system.ts';

export interface FederatedSystem extends WholeSystem {
  readonly origin: string;
  readonly host: string;
  readonly services: FederatingJobServices;
  /** Waits until every event has been collected, and no delivery or task is due. */
  settled(): Promise<void>;
}

/** Servers list each other in `--federation-origins`, so their ports must be known before they start. */
export async function freeOrigins(count: number): Promise<string[]> {
  return (await freePorts(count)).map((port) => `http://127.0.0.1:${port}`);
}

/** The arguments of `starling start` for a server at `origin`. */
export function federationArgs(origin: string, peers: readonly string[]): string[] {
  return ['--port', new URL(origin).port, '--public-url', origin, '--federation', '--federation-origins', peers.join()];
}

/** Runs a Starling in this process that can reach only the origins in `peers`. */
export async function startFederatedSystem(
  peers: readonly string[],
  settings: Parameters<typeof startWholeSystem>[0] = {},
): Promise<FederatedSystem> {
  const origin = settings.publicUrl ?? (await freeOrigins(1))[0]!;
  const { host, port } = new URL(origin);
  const system = await startWholeSystem({
    // Ids derive from the log's, so two servers must not share it.
    firstStart: true,
    federation: 'true',
    federationOrigins: peers.join(),
    publicUrl: origin,
    port,
    rates: 'off',
    ...settings,
  });
  const services = system.services as FederatingJobServices;

  async function isSettled(): Promise<boolean> {
    const tail = (await services.logTail())!;
    const idle = await services.database.query({
      text: `select from starling.federation_checkpoints where log_id = $1 and place >= $2
        and not exists (select from starling.federation_peers where failures = 0 and (lease is not null or due_at <= now()))
        and not exists (select from starling.federation_tasks where due_at <= now() + (attempts > 0)::int * interval '1 minute')`,
      values: [tail.logId, positionParameter(tail)],
    });
    return idle.length > 0 && (await services.logTail())!.commit === tail.commit;
  }

  return { ...system, origin, host, services, settled: async () => void (await eventually(isSettled, 'federation is idle', 45_000, 40)) };
}
