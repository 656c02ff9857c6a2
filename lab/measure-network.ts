import type { LabHost, LabNetwork, Shape } from './network.ts';

/** How far a round trip may be from what was asked for: the machine has other things to do. */
const toleratedMs = 5;
const toleratedShare = 0.15;
/** Enough to tell 1 % from 2 %, where something is to be lost. */
const [pingsForLoss, pingsForDelay] = [400, 80];
const pauseSeconds = 0.01;
/** Jitter goes up and down in some six times its size. After ten times the middle is near its mean. */
const timesOfJitter = 60;

/** Of the way between a client and a gateway. */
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
 * Measures the way from each kind of client to each kind of gateway, before a run may count.
 * @throws when the network is not what was asked for.
 */
export async function measureNetwork(network: LabNetwork): Promise<MeasuredPath[]> {
  if (network.emulation === 'none') return [];
  const lineOf = ({ name }: LabHost) => JSON.stringify(network.links.find(({ from, to }) => from === name || to === name)?.shape);
  const clients = new Map(network.hosts.flatMap((host) => (host.role === 'client' ? [[lineOf(host), host]] : [])));
  const gateways = network.hosts.filter(({ role }) => role === 'gateway');
  // The first and the last: with two sites they are at different ones.
  const ends = [...new Set([gateways[0]!, gateways.at(-1)!])];
  const paths = await Promise.all([...clients.values()].flatMap((client) => ends.map((gateway) => measurePath(network, client, gateway))));
  for (const { from, to, rttMs, wantedRttMs, loss, wantedLoss, pings } of paths) {
    if (!(Math.abs(rttMs - wantedRttMs) <= toleratedMs + wantedRttMs * toleratedShare))
      throw new Error(`the network is not what was asked for: ${from} to ${to} takes ${rttMs} ms and not ${wantedRttMs} ms`);
    // Four standard deviations of so many pings.
    const share = wantedLoss / 100;
    const tolerated = 100 * 4 * Math.sqrt((share * (1 - share)) / pings) + 1;
    if (Math.abs(loss - wantedLoss) > tolerated)
      throw new Error(`the network is not what was asked for: ${from} to ${to} loses ${loss} % and not ${wantedLoss} %`);
  }
  return paths;
}

async function measurePath(network: LabNetwork, client: LabHost, gateway: LabHost): Promise<MeasuredPath> {
  const shapes = pathBetween(network, client.name, gateway.name);
  const pings = shapes.some(({ loss }) => loss > 0) ? pingsForLoss : pingsForDelay;
  const jitterMs = Math.max(0, ...shapes.map(({ jitter_ms: jitter, delay_ms: delay }) => Math.min(jitter, delay)));
  const pause = Math.max(pauseSeconds, (timesOfJitter * jitterMs) / 1_000 / pings);
  const ping = network.start(client, 'ping', ['ping', '-c', String(pings), '-i', pause.toFixed(3), '-W', '2', gateway.ip]);
  await ping.ended;
  const loss = Number(/([\d.]+)% packet loss/.exec(ping.output)?.[1] ?? 100);
  // The one in the middle: a moment in which the machine was busy does not change the network.
  const times = [...ping.output.matchAll(/time=([\d.]+)/g)].map(([, time]) => Number(time)).toSorted((one, other) => one - other);
  const rttMs = times[Math.floor(times.length / 2)] ?? Number.NaN;
  const arrives = shapes.reduce((share, { loss: each }) => share * (1 - each / 100) ** 2, 1);
  const wantedRttMs = 2 * shapes.reduce((sum, { delay_ms: delay }) => sum + delay, 0);
  return { from: client.name, to: gateway.name, wantedRttMs, rttMs, wantedLoss: Math.round(1_000 * (1 - arrives)) / 10, loss, pings };
}

/** The links on the way: the networks of the lab have no circles. */
function pathBetween({ links }: LabNetwork, from: string, to: string, came?: string): Shape[] {
  for (const link of links) {
    const next = link.from === from ? link.to : link.to === from ? link.from : undefined;
    if (next === undefined || next === came) continue;
    if (next === to) return [link.shape];
    const rest = pathBetween({ links } as LabNetwork, next, to, from);
    if (rest.length > 0) return [link.shape, ...rest];
  }
  return [];
}
