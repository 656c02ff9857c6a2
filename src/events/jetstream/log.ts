import assert from 'node:assert/strict';
import type { NatsConnection } from 'nats';
import { openNatsConnection } from '../../platform/nats/nats-connection.ts';
import { createNatsRequests } from '../../platform/nats/nats-requests.ts';
import type { NatsRequests } from '../../platform/nats/nats-requests.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import { assertSameLog, LogUnavailable } from '../event-log.ts';
import type { EventLog, RecordedCommit } from '../event-log.ts';
import { newLogId, newNamespace } from '../ids.ts';
import { rejectUnfinishedCopy } from '../log-descriptor.ts';
import { replyTimeoutMs, orUnavailable, createJetStreamApi } from './api.ts';
import type { JetStreamApi } from './api.ts';
import { createAppend } from './append.ts';
import { createConsumerReport } from './delivery/consumer-report.ts';
import { deliver } from './delivery/deliver.ts';
import { createEnds } from './ends.ts';
import { createKnownCommits } from './known-commits.ts';
import { createLeadership, unresponsiveReplicas } from './leadership.ts';
import { decodeMessage, natsStreamOf, sequenceOf } from './message.ts';
import type { Descriptor } from './message.ts';
import type { JetStreamLogOptions } from './options.ts';
import { createStreamReader } from './reader.ts';
import { createCapacityReport, isStreamFull } from './capacity.ts';
import { assertServerCompatible, watchElections, watchServers } from './servers.ts';
import { openLogStream, startTimeoutMs } from './opening/stream.ts';
import type { LogStream } from './opening/stream.ts';
import type { EventTypes } from '../event-types.ts';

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
    assertServerCompatible(connection.info, replicas);
    const requests = createNatsRequests(connection, { clock, timeoutMs: replyTimeoutMs, resendMs });
    const api = createJetStreamApi(requests, clock);
    const descriptor = await openLogStream({ ...options, api, describeNew, timeoutMs });
    assertServerCompatible(connection.info, descriptor.replicas);
    logger.info({ logId: descriptor.id, stream: natsStreamOf(space), replicas: descriptor.replicas }, 'event log open');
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

function createLog({ connection, requests, api, descriptor }: LogParts, options: JetStreamLogOptions): EventLog {
  const { space, clock, random, logger, metrics, eventTypes } = options;
  const { id, namespace } = descriptor;
  const stream = natsStreamOf(space);
  const closing = new AbortController();
  const appends = createInFlight();
  const reportCapacity = createCapacityReport(logger);
  const info = async () => {
    const found = await api.streamInfo(stream);
    reportCapacity(found);
    return found;
  };
  const leadership = createLeadership({ info, replicas: descriptor.replicas, clock, logger });
  const servers = watchServers(connection, { log: leadership, logger });
  watchElections(connection, { stream, requests, logger });

  function assertOpen(): void {
    if (closing.signal.aborted) throw new LogUnavailable('the log is closed');
    servers.assertCompatible();
  }

  const commits = createKnownCommits({ api, stream, logId: id, eventTypes });
  const append = createAppend({ api, space, logId: id, commits, clock, eventTypes, replicas: () => leadership.replicas });
  const ends = createEnds({ api, space, logId: id, commits, leadership, clock, assertOpen });
  const delivery = { connection, requests, api, stream, clock, random, logger, report: createConsumerReport(logger) };
  const read = createStreamReader({ ...delivery, space, commits, lastCommit: ends.lastCommit, closing: closing.signal, metrics });

  async function* subscribe(...[after, signal]: Parameters<EventLog['subscribe']>): AsyncGenerator<readonly RecordedCommit[]> {
    if (signal.aborted || closing.signal.aborted) return;
    if (after !== 'start') {
      assertSameLog(id, after);
      await ends.assertReached(after.commit);
    }
    const from = sequenceOf(after === 'start' ? 1 : after.commit + 1);
    const either = AbortSignal.any([signal, closing.signal]);
    const { assertSame } = ends;
    for await (const messages of deliver(delivery, { from, signal: either, timeoutMs: Infinity, assertSame })) {
      const { decoded, error } = decodeAll(messages, eventTypes);
      metrics?.commitsRead.inc(decoded.length);
      if (decoded.length > 0) yield decoded;
      if (error) throw error;
    }
  }

  async function close(): Promise<void> {
    closing.abort();
    await appends.drained();
    requests.close();
    await connection.close();
  }

  let closed: Promise<void> | undefined;
  return {
    id,
    namespace,
    dense: true,
    async append(...args) {
      assertOpen();
      return appends.add(append(...args));
    },
    read,
    async commitAt(position) {
      assertSameLog(id, position);
      assertOpen();
      return commits.find(position.commit);
    },
    head: ends.head,
    tail: ends.tail,
    subscribe,
    readOnlyReason: async () =>
      isStreamFull(await orUnavailable(info())) ? 'it has reached max_bytes of its NATS stream. Raise it' : undefined,
    async replicas() {
      const found = await orUnavailable(info());
      return { all: found.config.num_replicas, silent: unresponsiveReplicas(found) };
    },
    close: () => (closed ??= close()),
  };
}

/** Returns the commits before the first damaged one together with the error, so that the caller can deliver them before it throws. */
function decodeAll(messages: readonly Parameters<typeof decodeMessage>[0][], types: EventTypes) {
  const decoded: RecordedCommit[] = [];
  try {
    for (const message of messages) decoded.push(decodeMessage(message, types));
    return { decoded };
  } catch (error) {
    return { decoded, error };
  }
}
