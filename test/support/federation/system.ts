import type { FederatingJobServices } from '../../../src/network/federation/server/services.ts';
import { freePorts } from '../../../src/operations/cluster/free-ports.ts';
import { startWholeSystem, type WholeSystem } from '../whole-system.ts';
import { untilSettled } from './settled.ts';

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
  // A site with a new database checks all remote accounts a few seconds after its start, which would be in the middle of some test.
  if (settings.data === undefined) await services.database.query({ text: 'update starling.federation_checkpoints set active_at = now()' });

  return { ...system, origin, host, services, settled: (options) => untilSettled(services, options) };
}
