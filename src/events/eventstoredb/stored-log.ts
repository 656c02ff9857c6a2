import { limits } from '../../config/limits.ts';
import { createInFlight } from '../../platform/in-flight.ts';
import { encodeCommit, toRecordedCommit } from '../codec.ts';
import {
  LogCorrupt,
  LogUnavailable,
  WrongExpectedVersion,
  assertSameLog,
  type EventLog,
  type ExpectedVersion,
  type NewCommit,
  type RecordedCommit,
  type StreamHead,
} from '../event-log.ts';
import { assertSize, assertWellFormed, createChainCheck } from '../stream-chain.ts';
import type { StreamName } from '../ids.ts';
import { readLast } from './chunks.ts';
import type { EsdbClient, EsdbEvent } from './client.ts';
import { assembleBatches, createCommitAssembler, toEsdbEvents, indexInCommit } from './format.ts';
import { createStreamHeads } from './heads.ts';
import type { EventStoreDbLogOptions } from './options.ts';
import { subscribeToCommits } from './subscription.ts';
import { createLogEndFinder } from './tail.ts';
import { InvalidPosition } from './failures.ts';

/** Implements `EventLog` on EventStoreDB. */
export function createStoredLog(
  client: EsdbClient,
  { id, namespace }: Pick<EventLog, 'id' | 'namespace'>,
  { space, clock, random, logger, metrics, eventTypes }: EventStoreDbLogOptions,
): EventLog {
  const prefix = `${space}.`;
  const closing = new AbortController();
  const appends = createInFlight();
  const heads = createStreamHeads(client, id, prefix);
  const tail = createLogEndFinder({ client, clock }, id, prefix);

  async function append(stream: StreamName, expected: ExpectedVersion, commit: NewCommit): Promise<StreamHead> {
    const before = expected === 'no-stream' ? undefined : expected;
    const recorded = toRecordedCommit(0, stream, before, commit, eventTypes);
    assertSize(stream, encodeCommit(recorded, eventTypes).length);
    // The server checks only the version, so check the expected position here.
    if (before !== undefined && !(await heads.isHead(stream, before))) throw new WrongExpectedVersion(stream);
    const startedAt = clock.monotonicMs();
    const written = await client.append(prefix + stream, before?.version ?? 'no-stream', toEsdbEvents(recorded, eventTypes, random));
    metrics?.appendSeconds.observe((clock.monotonicMs() - startedAt) / 1_000);
    const version = recorded.firstVersion + recorded.events.length - 1;
    // If a deleted stream is recreated, its revisions continue from where they ended.
    if (written.revision !== version) throw new LogCorrupt(`${stream}: was deleted in EventStoreDB, and has lost its beginning`);
    const head: StreamHead = { version, position: { logId: id, commit: written.position, index: recorded.events.length - 1 } };
    heads.remember(stream, head);
    tail.observe({ position: head.position, time: recorded.time });
    return head;
  }

  async function* read(stream: StreamName, fromVersion = 0): AsyncGenerator<readonly RecordedCommit[]> {
    const assembler = createCommitAssembler(prefix, eventTypes);
    const check = createChainCheck(stream, fromVersion === 0);
    let started = false;
    for await (const chunk of client.readStream(prefix + stream, { from: fromVersion })) {
      // `fromVersion` may be in the middle of a commit.
      const missing = started || chunk[0] === undefined ? 0 : indexInCommit(chunk[0]).index;
      const events = missing === 0 ? chunk : [...(await eventsBefore(stream, fromVersion, missing)), ...chunk];
      started = true;
      for (const batch of assembleBatches(events, assembler)) {
        batch.forEach(check);
        metrics?.commitsRead.inc(batch.length);
        yield batch;
      }
    }
  }

  async function eventsBefore(stream: StreamName, version: number, count: number): Promise<EsdbEvent[]> {
    const events: EsdbEvent[] = [];
    for await (const chunk of client.readStream(prefix + stream, { from: version - count, count })) events.push(...chunk);
    return events;
  }

  async function eventAt(from: number): Promise<EsdbEvent | undefined> {
    try {
      return await readLast(client.readAll({ from, count: 1 }));
    } catch (error) {
      if (error instanceof InvalidPosition) return undefined;
      throw error;
    }
  }

  return {
    id,
    namespace,
    dense: false,

    async append(stream, expected, commit) {
      if (closing.signal.aborted) throw new LogUnavailable('the log is closed');
      if (appends.count >= limits.appendsWaitingMax) throw new LogUnavailable('too many appends are waiting for EventStoreDB');
      assertWellFormed(stream, commit);
      return appends.add(append(stream, expected, commit));
    },

    read,
    head: (stream) => heads.find(stream),
    tail: () => tail.find(),

    async commitAt(position) {
      assertSameLog(id, position);
      const last = await eventAt(position.commit);
      if (last?.position !== position.commit || !last.stream.startsWith(prefix)) return undefined;
      const { index, count } = indexInCommit(last);
      if (index !== count - 1) return undefined;
      const stream = last.stream.slice(prefix.length) as StreamName;
      const events = [...(index === 0 ? [] : await eventsBefore(stream, last.revision, index)), last];
      return [...assembleBatches(events, createCommitAssembler(prefix, eventTypes))][0]?.[0];
    },

    async *subscribe(after, signal) {
      if (after !== 'start') assertSameLog(id, after);
      const either = AbortSignal.any([signal, closing.signal]);
      yield* subscribeToCommits({
        eventTypes,
        client,
        clock,
        logger,
        prefix,
        after: after === 'start' ? undefined : after.commit,
        signal: either,
        tail,
      });
    },

    async close() {
      closing.abort();
      await appends.drained();
      await client.close();
    },
  };
}
