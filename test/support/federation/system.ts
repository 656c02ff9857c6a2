import { positionParameter } from '../../../src/events/position.ts';
import type { FederatingJobServices } from '../../../src/network/federation/server/services.ts';
import { freePorts } from '../../../src/operations/cluster/free-ports.ts';
import { eventually } from '../wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../whole-system.ts';

export interface FederatedSystem extends WholeSystem {
  readonly origin: string;
  readonly host: string;
  readonly services: FederatingJobServices;
  /**
   * Waits until every event has been collected, and no delivery or task is due. With `duringOutage`, it does not wait for tasks that have
   * been attempted, because their retries would fail for minutes.
   */
  settled(options?: { readonly duringOutage: boolean }): Promise<void>;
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

  /** @throws with what is still pending. */
  async function isSettled(duringOutage: boolean): Promise<boolean> {
    const tail = (await services.logTail())!;
    const pending = await services.database.query<{ work: string }>({
      text: `select 'events to collect' as work where not exists (select from starling.federation_checkpoints where log_id = $1 and place >= $2)
        union all select 'deliveries to ' || host from starling.federation_peers where failures = 0 and (lease is not null or due_at <= now())
        union all select format('%s for %s after %s attempts', name, host, attempts) from starling.federation_tasks
          where case when attempts = 0 then due_at <= now() else not $3 and due_at <= now() + interval '1 minute' end`,
      values: [tail.logId, positionParameter(tail), duringOutage],
    });
    if (pending.length > 0) throw new Error(pending.map(({ work }) => work).join(', '));
    return (await services.logTail())!.commit === tail.commit;
  }

  async function settled({ duringOutage } = { duringOutage: false }): Promise<void> {
    await eventually(() => isSettled(duringOutage), 'federation is idle', 45_000, 40);
  }

  return { ...system, origin, host, services, settled };
}
