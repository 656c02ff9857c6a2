import { seededRandom } from '../src/platform/random.ts';
import type { LabHost, LabNetwork } from './network.ts';
import type { PlannedFault } from './scenarios.ts';

/** Where and when a fault came: seconds since the turns of the clients began. */
export interface HappenedFault {
  readonly kind: PlannedFault['kind'];
  readonly at: string;
  readonly from: number;
  readonly to: number;
}

export interface PlacedFault {
  readonly fault: PlannedFault;
  readonly host: LabHost;
  /** The second in which it begins. */
  readonly from: number;
}

export interface FaultPorts {
  readonly network: LabNetwork;
  /** Kills all programs of the host, as kill -9 does. */
  kill(host: LabHost): void;
  /** Starts them again, or the first one on a host that had none. */
  restart(host: LabHost): Promise<void>;
  sleep(ms: number): Promise<void>;
}

/** The host and the second of each fault, by the seed. They come one after the other. `spare`: hosts on which nothing runs yet. */
export function placeFaults(
  planned: readonly PlannedFault[],
  { hosts, spare, seconds, seed }: { hosts: readonly LabHost[]; spare: readonly LabHost[]; seconds: number; seed: number },
): PlacedFault[] {
  const random = seededRandom(seed);
  const each = seconds / planned.length;
  return planned.map((fault, index) => {
    const role = fault.role === 'cluster' ? 'client' : fault.role;
    const candidates = fault.kind === 'node joins' ? spare : hosts.filter((host) => host.role === role && !spare.includes(host));
    const host = candidates[Math.floor(random.float() * candidates.length)]!;
    // In the middle of its time, so that the report shows a before and an after.
    const latest = Math.max(1, each - fault.seconds - each / 4);
    return { fault, host, from: Math.round(index * each + each / 4 + random.float() * Math.max(0, latest - each / 4)) };
  });
}

/** Lets a fault happen, and heals it. Resolves when the system has what it had before. */
export async function injectFault({ fault, host }: PlacedFault, ports: FaultPorts): Promise<void> {
  const { network, kill, restart, sleep } = ports;
  const { kind, role, seconds } = fault;
  const at = role === 'cluster' ? linkOfCluster(host, network) : host.name;
  const cut = (from: boolean, to: boolean) => network.change({ do: 'cut', at, from, to });
  const lasts = () => sleep(seconds * 1_000);
  switch (kind) {
    case 'silent cut':
      await cut(true, true);
      await lasts();
      return cut(false, false);
    case 'one-way cut':
      await cut(true, false);
      await lasts();
      return cut(false, false);
    case 'link down':
      await network.change({ do: 'down', at });
      await lasts();
      return network.change({ do: 'up', at });
    case 'loss of 20 %': {
      const before = network.links.find(({ from, to }) => from === at || to === at)!.shape;
      await network.change({ do: 'shape', at, shape: { loss: 20 } });
      await lasts();
      return network.change({ do: 'shape', at, shape: before });
    }
    case 'kill -9':
      kill(host);
      await lasts();
      return restart(host);
    case 'machine vanishes':
      await cut(true, true);
      kill(host);
      await lasts();
      await cut(false, false);
      return restart(host);
    case 'node joins':
      return restart(host);
  }
}

/** Between the switch of a client and the next one. */
function linkOfCluster({ name }: LabHost, { hosts, links }: LabNetwork): string {
  const nextTo = (place: string) => links.flatMap(({ from, to }) => (from === place ? [to] : to === place ? [from] : []));
  const [own = ''] = nextTo(name);
  const next = nextTo(own).find((place) => hosts.every((host) => host.name !== place));
  return `${own}-${next}`;
}
