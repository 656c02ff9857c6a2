import type { NatsConnection } from 'nats';
import type { NatsRequests } from '../../platform/nats/nats-requests.ts';
import { assertSameLog, LogUnavailable, type EventLog, type RecordedCommit } from '../event-log.ts';
import type { EventTypes } from '../event-types.ts';
import { orUnavailable, type JetStreamApi } from './api.ts';
import { createAppend } from './append.ts';
import { createCapacityReport, isStreamFull, capacityOf } from './capacity.ts';
import type { ConsumerReport } from './delivery/consumer-report.ts';
import { deliver } from './delivery/deliver.ts';
import { createEnds } from './ends.ts';
import { createKnownCommits } from './known-commits.ts';
import { createLeadership, unresponsiveReplicas, type Leadership } from './leadership.ts';
import { decodeMessage, natsStreamOf, sequenceOf, type Descriptor } from './message.ts';
import type { JetStreamLogOptions } from './options.ts';
import { createStreamReader } from './reader.ts';

/** What all editions of an open log share. */
export interface LogPorts extends JetStreamLogOptions {
  readonly connection: NatsConnection;
  readonly requests: NatsRequests;
  readonly api: JetStreamApi;
  readonly descriptor: Descriptor;
  readonly replicas: number;
  readonly report: ConsumerReport;
  /** Aborts when the whole log is closed. */
  readonly closing: AbortSignal;
  /** @throws {LogUnavailable} */
  readonly assertCompatible: () => void;
}

export interface EditionLog extends Required<Omit<EventLog, 'appendAll' | 'editions'>> {
  readonly edition: number;
  readonly leadership: Leadership;
  /** See `createEnds`. */
  assertReached(commit: number): Promise<void>;
  /** Like `subscribe`, without checking the position. */
  commitsAfter(commit: number, signal: AbortSignal): AsyncIterable<readonly RecordedCommit[]>;
}

/** The log as one NATS stream stores it. Once that edition is fenced, its operations fail. Closing it leaves the connection open. */
export function createEditionLog(ports: LogPorts, edition: number): EditionLog {
  const { api, space, replicas, clock, logger, metrics, eventTypes } = ports;
  const { id, namespace } = ports.descriptor;
  const stream = natsStreamOf(space, edition);
  const retired = new AbortController();
  const closing = AbortSignal.any([retired.signal, ports.closing]);
  const reportCapacity = createCapacityReport(logger);
  const info = async () => {
    const found = await api.streamInfo(stream);
    reportCapacity(found);
    return found;
  };
  const leadership = createLeadership({ info, replicas, clock, logger });

  function assertOpen(): void {
    if (closing.aborted) throw new LogUnavailable('the log is closed');
    ports.assertCompatible();
  }

  const commits = createKnownCommits({ api, stream, logId: id, eventTypes });
  const append = createAppend({ api, space, edition, logId: id, commits, clock, eventTypes, replicas: () => leadership.replicas });
  const ends = createEnds({ api, space, edition, logId: id, commits, leadership, clock, assertOpen });
  const delivery = { ...ports, stream };
  const read = createStreamReader({ ...delivery, edition, commits, lastCommit: ends.lastCommit, closing, metrics });

  async function* subscribe(...[after, signal]: Parameters<EventLog['subscribe']>): AsyncGenerator<readonly RecordedCommit[]> {
    if (signal.aborted || closing.aborted) return;
    if (after !== 'start') {
      assertSameLog(id, after);
      await ends.assertReached(after.commit);
    }
    yield* commitsAfter(after === 'start' ? 0 : after.commit, signal);
  }

  async function* commitsAfter(commit: number, signal: AbortSignal): AsyncGenerator<readonly RecordedCommit[]> {
    const from = sequenceOf(commit + 1);
    const either = AbortSignal.any([signal, closing]);
    const { assertSame } = ends;
    for await (const messages of deliver(delivery, { from, signal: either, timeoutMs: Infinity, assertSame })) {
      const { decoded, error } = decodeAll(messages, eventTypes);
      metrics?.commitsRead.inc(decoded.length);
      if (decoded.length > 0) yield decoded;
      if (error) throw error;
    }
  }

  return {
    id,
    namespace,
    dense: true,
    edition,
    leadership,
    assertReached: ends.assertReached,
    async append(...args) {
      assertOpen();
      return append(...args);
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
    commitsAfter,
    readOnlyReason: async () =>
      isStreamFull(await orUnavailable(info())) ? 'it has reached max_bytes of its NATS stream. Raise it' : undefined,
    capacity: async () => capacityOf(stream, await orUnavailable(info())),
    async replicas() {
      const found = await orUnavailable(info());
      return { stream, all: found.config.num_replicas, silent: unresponsiveReplicas(found) };
    },
    close: async () => retired.abort(),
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
