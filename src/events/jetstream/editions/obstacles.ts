import { hasErrorCode, ignoreMissingStream, type StreamInfo } from '../api.ts';
import type { LogPorts } from '../edition-log.ts';
import { natsStreamOf } from '../message.ts';
import { isOlder, versionMinReplicatedErasure } from '../server-version.ts';
import type { SpacePorts } from '../write-messages.ts';
import { withProbeStream } from './probe-stream.ts';
import { stateStreamOf } from './state.ts';
import { settleState } from './switch.ts';

/** Followers contact their leader once a second. */
const contactTimeoutMs = 5_000;
const contactPollMs = 100;

/** Both editions keep growing during a run, and a server that reaches `max_file_store` stops serving either. */
const growthFactor = 1.25;

/** A draft that fills up after the fence would block the log until an operator raises its limit. */
const fullRatioMax = 0.95;

/** From errors.json in nats-server: account full, no suitable peers, insufficient resources or storage, too many streams, stream too large. */
const noRoomCodes = [10_002, 10_005, 10_023, 10_047, 10_027, 10_122];

/** Implements `LogEditions.obstacle`. */
export async function findObstacle(ports: LogPorts): Promise<string | undefined> {
  const { api, space, connection } = ports;
  const stream = natsStreamOf(space, (await settleState(ports)).current);
  const info = await api.streamInfo(stream);
  const { num_replicas: replicas, republish } = info.config;
  const version = connection.info?.version;
  if (replicas > 1 && version !== undefined && isOlder(version, versionMinReplicatedErasure))
    return `this nats-server is version ${version}, and erasing a replicated log needs ${versionMinReplicatedErasure} or later: upgrade all NATS servers`;
  if (republish) return `the NATS stream ${stream} republishes its messages, so a copy would publish them all again: turn that off`;
  const state = await api.streamInfo(stateStreamOf(space)).catch(ignoreMissingStream);
  if (state && state.config.num_replicas < replicas)
    return `the NATS stream ${stateStreamOf(space)} has fewer replicas than the log: run "nats stream edit ${stateStreamOf(space)} --replicas ${replicas}"`;
  return findNoHeadroom(info, stream) ?? (await findAbsentReplicas(ports, stream)) ?? (await findNoRoom(ports, info, stream));
}

/** Waits until every follower is up to date and has had contact with the leader since this call. Otherwise, says which have not. */
export async function findAbsentReplicas({ api, clock }: SpacePorts, stream: string): Promise<string | undefined> {
  const startedAt = clock.monotonicMs();
  const present = new Set<string>();
  for (;;) {
    const waitedMs = clock.monotonicMs() - startedAt;
    const { config, cluster } = await api.streamInfo(stream);
    const followers = cluster?.replicas ?? [];
    for (const { name, active, current } of followers) if (current && active > 0 && active / 1e6 < waitedMs) present.add(name);
    const absent = followers.map(({ name }) => name).filter((name) => !present.has(name));
    if (absent.length === 0 && followers.length >= config.num_replicas - 1) return undefined;
    if (waitedMs > contactTimeoutMs)
      return `not all replicas of the event log are responding and up to date (${absent.join(', ') || 'a server was removed'}): start or replace their NATS servers, and try again`;
    await clock.sleep(contactPollMs);
  }
}

export function findNoHeadroom({ config, state }: StreamInfo, stream: string): string | undefined {
  if (config.max_bytes <= 0 || state.bytes <= config.max_bytes * fullRatioMax) return undefined;
  return `the event log is almost full: raise its limit with "nats stream edit ${stream} --max-bytes SIZE"`;
}

async function findNoRoom(ports: LogPorts, { config, state }: StreamInfo, stream: string): Promise<string | undefined> {
  const isLimited = config.max_bytes > 0;
  const needed = isLimited ? config.max_bytes : Math.ceil(state.bytes * growthFactor);
  // A cluster compares a reservation with the space that is in use, but a single server only with other reservations.
  const unreserved = isLimited || ports.connection.info?.cluster ? 0 : state.bytes;
  try {
    return await withProbeStream(ports, config, needed + unreserved, async () => undefined);
  } catch (error) {
    if (!hasErrorCode(error, ...noRoomCodes)) throw error;
    return (
      `NATS has no room for a second copy of the event log, which needs ${Math.ceil(needed / 2 ** 20)} MiB on each server ` +
      `(${(error as Error).message}): raise max_file_store or the limits of the account` +
      (isLimited ? `, or reserve less than half of that with "nats stream edit ${stream} --max-bytes SIZE"` : '')
    );
  }
}
