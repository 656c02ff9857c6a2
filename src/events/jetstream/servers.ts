import { Events } from 'nats';
import type { NatsConnection } from 'nats';
import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { NatsRequests } from '../../platform/nats/nats-requests.ts';
import { LogUnavailable } from '../event-log.ts';
import { isOlder, versionMin, versionMinReplicated } from './server-version.ts';

/** How long answers of a leader that was replaced may still be on their way. */
const electedMs = 100;

/** Checks the server that we are connected to: it says nothing about the others. @throws {LogUnavailable} with the cure. */
export function assertServerFits(info: { readonly version: string; readonly max_payload: number } | undefined, replicas: number): void {
  const needed = replicas > 1 ? versionMinReplicated : versionMin;
  const version = info?.version ?? '0.0.0';
  if (isOlder(version, needed))
    throw new LogUnavailable(
      `this nats-server is version ${version}, and an event log with ${replicas} ${replicas > 1 ? 'replicas' : 'replica'} needs ${needed} or later: ` +
        'upgrade all servers of NATS first, one after the other, and then Starling',
    );
  // A commit of the largest size must fit.
  const room = limits.commitBytesMax + limits.jetStreamHeaderBytes;
  if (info !== undefined && info.max_payload < room)
    throw new LogUnavailable(
      `this nats-server takes messages of ${info.max_payload} bytes at the most, the log needs ${room}: raise max_payload`,
    );
}

/**
 * Checks again whenever the connection comes to another server, since the servers of a cluster are upgraded one by one. Also when the log gets more
 * replicas, which older servers do not keep safe. `log`: how many it has now.
 */
export function watchServers(
  connection: Pick<NatsConnection, 'info' | 'status'>,
  { log, logger }: { readonly log: { readonly replicas: number }; readonly logger: Logger },
): { /** @throws {LogUnavailable} with the cure. */ assertFit(): void } {
  let checked: { readonly info: typeof connection.info; readonly replicas: number } = { info: connection.info, replicas: log.replicas };
  let unfit: Error | undefined;

  function check(): void {
    const { info } = connection;
    const { replicas } = log;
    // Without a connection nothing is known of the next server, and nothing can be sent.
    if (info === undefined || (info === checked.info && replicas === checked.replicas)) return;
    checked = { info, replicas };
    unfit = undefined;
    try {
      assertServerFits(info, replicas);
    } catch (error) {
      unfit = error as Error;
      logger.error({ err: error }, 'this server does not fit; the event log takes no appends from here');
    }
  }

  async function watch(): Promise<void> {
    for await (const { type } of connection.status()) if (type === Events.Reconnect) check();
  }
  void watch();

  return {
    assertFit() {
      check();
      if (unfit) throw new LogUnavailable(unfit.message, { cause: unfit });
    },
  };
}

/**
 * A new leader knows nothing of the requests that its predecessor had, so they fail soon after an election instead of at their time-out.
 * A user who may not subscribe to elections waits longer.
 */
export function watchElections(
  connection: NatsConnection,
  { stream, requests, logger }: { stream: string; requests: NatsRequests; logger: Logger },
): void {
  connection.subscribe(`$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.${stream}`, {
    callback(refused) {
      if (refused) return logger.debug({ err: refused }, 'elections of the event log cannot be heard');
      logger.info({}, 'the event log has a new leader');
      void requests.giveUp(electedMs, 'its leader was replaced');
    },
  });
}
