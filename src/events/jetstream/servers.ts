import { Events, type NatsConnection, type Subscription } from 'nats';
import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { NatsRequests } from '../../platform/nats/nats-requests.ts';
import { LogUnavailable } from '../event-log.ts';
import { isOlder, versionMin, versionMinReplicated } from './server-version.ts';

/** How long replies from a former leader may still be in flight. */
const lateReplyMs = 100;

/**
 * The replicas of a new stream. A cluster gets three even while fewer servers are up, because a stream that silently began with one would
 * be lost with that server.
 */
export function defaultReplicas({ info }: Pick<NatsConnection, 'info'>): number {
  return info?.cluster ? 3 : 1;
}

/**
 * Checks only the connected server, not the rest of the cluster.
 * @throws {LogUnavailable} with a suggested fix.
 */
export function assertServerCompatible(
  info: { readonly version: string; readonly max_payload: number } | undefined,
  replicas: number,
): void {
  const needed = replicas > 1 ? versionMinReplicated : versionMin;
  const version = info?.version ?? '0.0.0';
  if (isOlder(version, needed))
    throw new LogUnavailable(
      `this nats-server is version ${version}, and an event log with ${replicas} ${replicas > 1 ? 'replicas' : 'replica'} needs ${needed} or later: ` +
        'upgrade all NATS servers first, one at a time, and then Starling',
    );
  // A commit of the largest size must fit.
  const payloadMin = limits.commitBytesMax + limits.jetStreamHeaderBytes;
  if (info !== undefined && info.max_payload < payloadMin)
    throw new LogUnavailable(
      `this nats-server limits messages to ${info.max_payload} bytes, but the log needs ${payloadMin}: raise max_payload`,
    );
}

/**
 * Repeats the compatibility check after each reconnect, because the servers of a cluster are upgraded one at a time. Also repeats it when
 * `log.replicas` changes, because replication is unsafe on older servers.
 */
export function watchServers(
  connection: Pick<NatsConnection, 'info' | 'status'>,
  { log, logger }: { readonly log: { readonly replicas: number }; readonly logger: Logger },
): { /** @throws {LogUnavailable} with a suggested fix. */ assertCompatible(): void } {
  let checked: { readonly info: typeof connection.info; readonly replicas: number } = { info: connection.info, replicas: log.replicas };
  let incompatibility: Error | undefined;

  function check(): void {
    const { info } = connection;
    const { replicas } = log;
    // While disconnected, the next server is unknown and nothing can be sent anyway.
    if (info === undefined || (info === checked.info && replicas === checked.replicas)) return;
    checked = { info, replicas };
    incompatibility = undefined;
    try {
      assertServerCompatible(info, replicas);
    } catch (error) {
      incompatibility = error as Error;
      logger.error({ err: error }, 'incompatible NATS server; appends through it are disabled');
    }
  }

  async function watch(): Promise<void> {
    for await (const { type } of connection.status()) if (type === Events.Reconnect) check();
  }
  void watch();

  return {
    assertCompatible() {
      check();
      if (incompatibility) throw new LogUnavailable(incompatibility.message, { cause: incompatibility });
    },
  };
}

/**
 * Fails pending requests shortly after a leader election, because the new leader will never reply to them.
 * If the NATS user may not subscribe to election advisories, the requests time out instead.
 */
export function watchElections(
  connection: NatsConnection,
  { stream, requests, logger }: { stream: string; requests: NatsRequests; logger: Logger },
): Subscription {
  return connection.subscribe(`$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.${stream}`, {
    callback(error) {
      if (error) return logger.debug({ err: error }, 'cannot subscribe to event log leader elections');
      logger.info({}, 'the event log has a new leader');
      void requests.failPendingAfter(lateReplyMs, 'its leader was replaced');
    },
  });
}
