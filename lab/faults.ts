import { seededRandom } from '../src/platform/random.ts';
import type { LabHost, LabNetwork } from './network.ts';
import type { PlannedFault } from './scenarios.ts';

/** An injected fault. Times are in seconds since the load started. */
export interface InjectedFault {
  readonly kind: PlannedFault['kind'];
  readonly at: string;
  readonly from: number;
  readonly to: number;
}

export interface PlacedFault {
  readonly fault: PlannedFault;
  readonly host: LabHost;
  /** The start time, in seconds. */
  readonly from: number;
}

export interface FaultPorts {
  readonly network: LabNetwork;
  /** Kills all processes on the host with SIGKILL. */
  kill(host: LabHost): void;
  /** Restarts the host's processes, or starts a node on a spare host. */
  restart(host: LabHost): Promise<void>;
  sleep(ms: number): Promise<void>;
}

/** Chooses a host and a start time for each fault from the seed. Faults run in sequence. `spare` lists hosts on which nothing runs yet. */
export function placeFaults(
  planned: readonly PlannedFault[],
  { hosts, spare, seconds, seed }: { hosts: readonly LabHost[]; spare: readonly LabHost[]; seconds: number; seed: number },
): PlacedFault[] {
  const random = seededRandom(seed);
  const slotSeconds = seconds / planned.length;
  return planned.map((fault, index) => {
    const role = fault.role === 'cluster' ? 'client' : fault.role;
    const candidates = fault.kind === 'node joins' ? spare : hosts.filter((host) => host.role === role && !spare.includes(host));
    const host = candidates[Math.floor(random.float() * candidates.length)]!;
    // Place the fault near the middle of its slot, so that the report shows the time before and after it.
    const latest = Math.max(1, slotSeconds - fault.seconds - slotSeconds / 4);
    return {
      fault,
      host,
      from: Math.round(index * slotSeconds + slotSeconds / 4 + random.float() * Math.max(0, latest - slotSeconds / 4)),
    };
  });
}

/** Injects a fault, and resolves when it has been reverted. */
export async function injectFault({ fault, host }: PlacedFault, ports: FaultPorts): Promise<void> {
  const { network, kill, restart, sleep } = ports;
  const { kind, role, seconds } = fault;
  const at = role === 'cluster' ? linkOfCluster(host, network) : host.name;
  const cut = (from: boolean, to: boolean) => network.change({ do: 'cut', at, from, to });
  const waitForEnd = () => sleep(seconds * 1_000);
  switch (kind) {
    case 'silent cut':
      await cut(true, true);
      await waitForEnd();
      return cut(false, false);
    case 'one-way cut':
      await cut(true, false);
      await waitForEnd();
      return cut(false, false);
    case 'link down':
      await network.change({ do: 'down', at });
      await waitForEnd();
      return network.change({ do: 'up', at });
    case 'loss of 20 %': {
      const before = network.links.find(({ from, to }) => from === at || to === at)!.shape;
      await network.change({ do: 'shape', at, shape: { loss: 20 } });
      await waitForEnd();
      return network.change({ do: 'shape', at, shape: before });
    }
    case 'kill -9':
      kill(host);
      await waitForEnd();
      return restart(host);
    case 'machine vanishes':
      await cut(true, true);
      kill(host);
      await waitForEnd();
      await cut(false, false);
      return restart(host);
    case 'node joins':
      return restart(host);
  }
}

/** The uplink of a client's switch. */
function linkOfCluster({ name }: LabHost, { hosts, links }: LabNetwork): string {
  const neighborsOf = (place: string) => links.flatMap(({ from, to }) => (from === place ? [to] : to === place ? [from] : []));
  const [own = ''] = neighborsOf(name);
  const next = neighborsOf(own).find((place) => hosts.every((host) => host.name !== place));
  return `${own}-${next}`;
}
