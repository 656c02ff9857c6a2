import assert from 'node:assert/strict';
import type { NatsConnection } from 'nats';
import { openNatsConnection } from '../../platform/nats/nats-connection.ts';
import { createNatsRequests } from '../../platform/nats/nats-requests.ts';
import type { NatsRequests } from '../../platform/nats/nats-requests.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import { assertSameLog, LogUnavailable } from '../event-log.ts';
import type { EventLog, RecordedCommit } from '../event-log.ts';
import { newLogId, newNamespace } from '../ids.ts';
import { refuseUnfinishedCopy } from '../log-about.ts';
import { replyTimeoutMs, orUnavailable, createJetStreamApi } from './api.ts';
import type { JetStreamApi } from './api.ts';
import { createAppend } from './append.ts';
import { createConsumerReport } from './delivery/consumer-report.ts';
import { deliver } from './delivery/deliver.ts';
import { createEnds } from './ends.ts';
import { createKnownCommits } from './known-commits.ts';
import { createLeadership, silentReplicas } from './leadership.ts';
import { decodeMessage, natsStreamOf, sequenceOf } from './message.ts';
import type { About } from './message.ts';
import type { JetStreamLogOptions } from './options.ts';
import { createStreamReader } from './reader.ts';
import { createRoomReport, isStreamFull } from './room.ts';
import { assertServerFits, watchElections, watchServers } from './servers.ts';
import { openLogStream, startPatienceMs } from './opening/stream.ts';
import type { LogStream } from './opening/stream.ts';
import type { EventTypes } from '../event-types.ts';

/** Silence after which a look-up is asked again: far above a busy server's time. */
const resendMs = 600;

/**
 * The log in a stream of JetStream; `message.ts` says how it stands there. An append resolves when a majority of the replicas has it in memory. When disks
 * have it depends on the server's `sync_interval`.
 * @throws {NatsUnreachable} @throws {LogUnavailable} with the cure when it cannot be opened. @throws {LogCorrupt}
 */
export async function openJetStreamLog(options: JetStreamLogOptions): Promise<EventLog> {
  const { random, space, existing = false } = options;
  const aboutNew = () => ({ id: newLogId(random), namespace: newNamespace(random) });
  const { log, about } = await openJetStream(options, existing ? undefined : aboutNew);
  if (about.copyUnfinished) await log.close();
  refuseUnfinishedCopy(about, `the space "${space}" in JetStream`);
  return log;
}

interface OpenedLog {
  readonly log: EventLog;
  readonly about: LogStream;
  readonly api: JetStreamApi;
}

/** Also opens a copy that is not complete. `aboutNew`: what a new log says about itself; without it none is made. */
export async function openJetStream(options: JetStreamLogOptions, aboutNew: (() => About) | undefined): Promise<OpenedLog> {
  const { space, replicas, clock, logger, patienceMs = startPatienceMs } = options;
  assert(/^[A-Za-z0-9_-]{1,64}$/.test(space), 'the name of a space is 1 to 64 of A-Z a-z 0-9 _ -');
  const connection = await openNatsConnection(options);
  try {
    assertServerFits(connection.info, replicas);
    const requests = createNatsRequests(connection, { clock, timeoutMs: replyTimeoutMs, resendMs });
    const api = createJetStreamApi(requests, clock);
    const about = await openLogStream({ ...options, api, aboutNew, patienceMs });
    assertServerFits(connection.info, about.replicas);
    logger.info({ logId: about.id, stream: natsStreamOf(space), replicas: about.replicas }, 'event log open');
    return { log: createLog({ connection, requests, api, about }, options), about, api };
  } catch (error) {
    await connection.close();
    throw error;
  }
}

interface LogParts {
  readonly connection: NatsConnection;
  readonly requests: NatsRequests;
  readonly api: JetStreamApi;
  readonly about: LogStream;
}

function createLog({ connection, requests, api, about }: LogParts, options: JetStreamLogOptions): EventLog {
  const { space, clock, random, logger, metrics, eventTypes } = options;
  const { id, namespace } = about;
  const stream = natsStreamOf(space);
  const closing = new AbortController();
  const appends = createInFlight();
  const reportRoom = createRoomReport(logger);
  const info = async () => {
    const found = await api.streamInfo(stream);
    reportRoom(found);
    return found;
  };
  const leadership = createLeadership({ info, replicas: about.replicas, clock, logger });
  const servers = watchServers(connection, { log: leadership, logger });
  watchElections(connection, { stream, requests, logger });

  function assertOpen(): void {
    if (closing.signal.aborted) throw new LogUnavailable('the log is closed');
    servers.assertFit();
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
    for await (const messages of deliver(delivery, { from, signal: either, patienceMs: Infinity, assertSame })) {
      const { decoded, damage } = decodeAll(messages, eventTypes);
      metrics?.commitsRead.inc(decoded.length);
      if (decoded.length > 0) yield decoded;
      if (damage) throw damage;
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
    async append(...what) {
      assertOpen();
      return appends.add(append(...what));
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
      return { all: found.config.num_replicas, silent: silentReplicas(found) };
    },
    close: () => (closed ??= close()),
  };
}

/** What comes before a damaged commit is handed out, and then the error. */
function decodeAll(messages: readonly Parameters<typeof decodeMessage>[0][], types: EventTypes) {
  const decoded: RecordedCommit[] = [];
  try {
    for (const message of messages) decoded.push(decodeMessage(message, types));
    return { decoded };
  } catch (damage) {
    return { decoded, damage };
  }
}
