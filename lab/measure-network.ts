import type { LabHost, LabNetwork, Shape } from './network.ts';

/** The tolerance for the round-trip time, which allows for other work on the machine. */
const toleratedMs = 5;
const toleratedShare = 0.15;
/** On a lossy link, 400 pings are enough to distinguish 1% loss from 2%. */
const [pingsForLoss, pingsForDelay] = [400, 80];
const pauseSeconds = 0.01;
/** Jitter oscillates with a period of about six times its amplitude. After ten periods, the median is close to the mean. */
const jitterSampleFactor = 60;

/** Measurements of the path between a client and a gateway. */
export interface MeasuredPath {
  readonly from: string;
  readonly to: string;
  readonly wantedRttMs: number;
  readonly rttMs: number;
  /** Percent of round trips. */
  readonly wantedLoss: number;
  readonly loss: number;
  readonly pings: number;
}

/**
 * Pings each kind of gateway from each kind of client before a run.
 * @throws if the network does not match its configuration.
 */
export async function measureNetwork(network: LabNetwork): Promise<MeasuredPath[]> {
  if (network.emulation === 'none') return [];
  const linkKeyOf = ({ name }: LabHost) => JSON.stringify(network.links.find(({ from, to }) => from === name || to === name)?.shape);
  const clients = new Map(network.hosts.flatMap((host) => (host.role === 'client' ? [[linkKeyOf(host), host]] : [])));
  const gateways = network.hosts.filter(({ role }) => role === 'gateway');
  // With two sites, the first and last gateways are at different sites.
  const ends = [...new Set([gateways[0]!, gateways.at(-1)!])];
  const paths = await Promise.all([...clients.values()].flatMap((client) => ends.map((gateway) => measurePath(network, client, gateway))));
  for (const { from, to, rttMs, wantedRttMs, loss, wantedLoss, pings } of paths) {
    if (!(Math.abs(rttMs - wantedRttMs) <= toleratedMs + wantedRttMs * toleratedShare))
      throw new Error(`the network does not match its configuration: ${from} to ${to} takes ${rttMs} ms instead of ${wantedRttMs} ms`);
    // Allow four standard deviations for this number of pings.
    const share = wantedLoss / 100;
    const tolerated = 100 * 4 * Math.sqrt((share * (1 - share)) / pings) + 1;
    if (Math.abs(loss - wantedLoss) > tolerated)
      throw new Error(`the network does not match its configuration: ${from} to ${to} loses ${loss}% instead of ${wantedLoss}%`);
  }
  return paths;
}

async function measurePath(network: LabNetwork, client: LabHost, gateway: LabHost): Promise<MeasuredPath> {
  const shapes = pathBetween(network, client.name, gateway.name);
  const pings = shapes.some(({ loss }) => loss > 0) ? pingsForLoss : pingsForDelay;
  const jitterMs = Math.max(0, ...shapes.map(({ jitter_ms: jitter, delay_ms: delay }) => Math.min(jitter, delay)));
  const pause = Math.max(pauseSeconds, (jitterSampleFactor * jitterMs) / 1_000 / pings);
  const ping = network.start(client, 'ping', ['ping', '-c', String(pings), '-i', pause.toFixed(3), '-W', '2', gateway.ip]);
  await ping.ended;
  const loss = Number(/([\d.]+)% packet loss/.exec(ping.output)?.[1] ?? 100);
  // Use the median, which ignores moments when the machine was busy.
  const times = [...ping.output.matchAll(/time=([\d.]+)/g)].map(([, time]) => Number(time)).toSorted((one, other) => one - other);
  const rttMs = times[Math.floor(times.length / 2)] ?? Number.NaN;
  const deliveredShare = shapes.reduce((share, { loss: each }) => share * (1 - each / 100) ** 2, 1);
  const wantedRttMs = 2 * shapes.reduce((sum, { delay_ms: delay }) => sum + delay, 0);
  return {
    from: client.name,
    to: gateway.name,
    wantedRttMs,
    rttMs,
    wantedLoss: Math.round(1_000 * (1 - deliveredShare)) / 10,
    loss,
    pings,
  };
}

/** Returns the links on the path. Lab topologies have no cycles. */
function pathBetween({ links }: LabNetwork, from: string, to: string, previous?: string): Shape[] {
  for (const link of links) {
    const next = link.from === from ? link.to : link.to === from ? link.from : undefined;
    if (next === undefined || next === previous) continue;
    if (next === to) return [link.shape];
    const rest = pathBetween({ links } as LabNetwork, next, to, from);
    if (rest.length > 0) return [link.shape, ...rest];
  }
  return [];
}
