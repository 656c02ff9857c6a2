import assert from 'node:assert/strict';
import type { NatsConnection } from 'nats';
import { openNatsConnection } from '../../platform/nats/nats-connection.ts';
import { createNatsRequests, type NatsRequests } from '../../platform/nats/nats-requests.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import type { EventLog } from '../event-log.ts';
import { newLogId, newNamespace } from '../ids.ts';
import { rejectUnfinishedCopy } from '../log-descriptor.ts';
import { replyTimeoutMs, createJetStreamApi, type JetStreamApi } from './api.ts';
import { createConsumerReport } from './delivery/consumer-report.ts';
import type { LogPorts } from './edition-log.ts';
import { trackCurrentEdition } from './editions/current.ts';
import { createEditions } from './editions/editions.ts';
import { readAcrossEditions, subscribeAcrossEditions } from './editions/readers.ts';
import { natsStreamOf, type Descriptor } from './message.ts';
import type { JetStreamLogOptions } from './options.ts';
import { assertServerCompatible, defaultReplicas, watchServers } from './servers.ts';
import { openLogStream, startTimeoutMs, type LogStream } from './opening/stream.ts';

/** A read is resent after this long without a reply. This is far above the latency of a busy server. */
const resendMs = 600;

/**
 * Opens a log that is stored in a JetStream stream (see `message.ts` for the format). An append resolves once a majority of the replicas
 * has it in memory. The servers' `sync_interval` determines when it reaches their disks.
 * @throws {NatsUnreachable}
 * @throws {LogUnavailable} with a suggested fix if the log cannot be opened.
 * @throws {LogCorrupt}
 */
export async function openJetStreamLog(options: JetStreamLogOptions): Promise<EventLog> {
  const { random, space, existing = false } = options;
  const describeNew = () => ({ id: newLogId(random), namespace: newNamespace(random) });
  const { log, descriptor } = await openJetStream(options, existing ? undefined : describeNew);
  if (descriptor.copyUnfinished) await log.close();
  rejectUnfinishedCopy(descriptor, `the space "${space}" in JetStream`);
  return log;
}

interface OpenedLog {
  readonly log: EventLog;
  readonly descriptor: LogStream;
  readonly api: JetStreamApi;
}

/** Opens the log even if it is an unfinished copy. A missing log is created with the result of `describeNew`, if that is given. */
export async function openJetStream(options: JetStreamLogOptions, describeNew: (() => Descriptor) | undefined): Promise<OpenedLog> {
  const { space, replicas, clock, logger, timeoutMs = startTimeoutMs } = options;
  assert(/^[A-Za-z0-9_-]{1,64}$/.test(space), 'a space name must be 1 to 64 characters from A-Z, a-z, 0-9, _ and -');
  const connection = await openNatsConnection(options);
  try {
    assertServerCompatible(connection.info, replicas ?? 1);
    const requests = createNatsRequests(connection, { clock, timeoutMs: replyTimeoutMs, resendMs });
    const api = createJetStreamApi(requests, clock);
    const descriptor = await openLogStream({
      ...options,
      replicas: replicas ?? defaultReplicas(connection),
      replicasMin: replicas ?? 1,
      api,
      describeNew,
      timeoutMs,
    });
    assertServerCompatible(connection.info, descriptor.replicas);
    logger.info({ logId: descriptor.id, stream: natsStreamOf(space, descriptor.edition), replicas: descriptor.replicas }, 'event log open');
    return { log: createLog({ connection, requests, api, descriptor }, options), descriptor, api };
  } catch (error) {
    await connection.close();
    throw error;
  }
}

interface LogParts {
  readonly connection: NatsConnection;
  readonly requests: NatsRequests;
  readonly api: JetStreamApi;
  readonly descriptor: LogStream;
}

function createLog(parts: LogParts, options: JetStreamLogOptions): EventLog {
  const { connection, requests, descriptor } = parts;
  const { logger } = options;
  const closing = new AbortController();
  const appends = createInFlight();
  const ports: LogPorts = {
    ...options,
    ...parts,
    replicas: descriptor.replicas,
    report: createConsumerReport(logger),
    closing: closing.signal,
    assertCompatible: () => servers.assertCompatible(),
  };
  const current = trackCurrentEdition(ports, descriptor.edition);
  const servers = watchServers(connection, { log: current, logger });

  async function close(): Promise<void> {
    closing.abort();
    await appends.drained();
    requests.close();
    await connection.close();
  }

  let closed: Promise<void> | undefined;
  return {
    id: descriptor.id,
    namespace: descriptor.namespace,
    dense: true,
    append: (...args) => appends.add(current.run((log) => log.append(...args))),
    read: (...args) => readAcrossEditions(current, ...args),
    commitAt: (position) => current.run((log) => log.commitAt(position)),
    head: (...args) => current.run((log) => log.head(...args)),
    tail: () => current.run((log) => log.tail()),
    subscribe: (...args) => subscribeAcrossEditions(ports, current, ...args),
    readOnlyReason: () => current.run((log) => log.readOnlyReason()),
    capacity: () => current.run((log) => log.capacity()),
    replicas: () => current.run((log) => log.replicas()),
    editions: createEditions(ports, current),
    close: () => (closed ??= close()),
  };
}
