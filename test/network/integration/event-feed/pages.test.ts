import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { FeedEvent } from '../../../../client/src/events.ts';
import { limits } from '../../../../src/config/limits.ts';
import type { EventLog, NonEmpty } from '../../../../src/events/event-log.ts';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { userStreamOf, type UserId } from '../../../../src/events/ids.ts';
import { createMemoryLog } from '../../../../src/events/memory-log.ts';
import { openEventFeed, publicEvents } from '../../../../src/network/event-feed.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import type { PostId } from '../../../../src/network/model/values/post-id.ts';
import type { FeedQuery } from '../../../../src/network/integration/event-feed/feed.ts';
import { readerIdleMs } from '../../../../src/network/integration/event-feed/log-readers.ts';
import { redactDeleted } from '../../../../src/operations/log-copy/forget.ts';
import { toIsoTime } from '../../../../src/platform/iso-time.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { quietOperation } from '../../../support/moderated-site.ts';

const ann = '00000000-0000-5000-8000-00000000000a' as UserId;
const bob = '00000000-0000-5000-8000-00000000000b' as UserId;
const postId = '018bcfe5-6800-7000-8000-000000000000' as PostId;
const post = (text: string): DomainEvent => ({ type: 'PostCreated', postId, text });
const privateEvent: DomainEvent = { type: 'SessionsEnded' };
const textsOf = (events: readonly FeedEvent[]) => events.map(({ data }) => 'text' in data && data.text);
const random = seededRandom(1);

/** A feed on a new log. Tests can replace the methods of `log`. */
function setUp(namespace = '00000000-0000-4000-8000-000000000000') {
  const clock = createManualClock();
  const stored = createMemoryLog({ eventTypes, random, namespace });
  const subscriptions: AbortSignal[] = [];
  const log: EventLog = {
    ...stored,
    subscribe(after, signal) {
      subscriptions.push(signal);
      return stored.subscribe(after, signal);
    },
  };
  const feed = openEventFeed({ log, clock });
  onTestFinished(() => feed.close());
  async function append(user: UserId, ...events: NonEmpty<DomainEvent>): Promise<void> {
    await stored.append(userStreamOf(user), await stored.head(userStreamOf(user)), { time: clock.now(), events });
  }
  async function read(query: Partial<FeedQuery> = {}) {
    const page = await feed.read({ signal: new AbortController().signal, ...query });
    return { ...page, events: page.events.map((json) => JSON.parse(json) as FeedEvent) };
  }
  async function readAll(query: Partial<FeedQuery> = {}): Promise<FeedEvent[]> {
    const { events, next, hasMore } = await read(query);
    return hasMore ? [...events, ...(await readAll({ ...query, after: next }))] : events;
  }
  return { clock, stored, log, subscriptions, append, read, readAll };
}

describe('the format', () => {
  it('publishes each stored event under at most one name', () => {
    const unconditional = publicEvents.filter((each) => !('when' in each));
    for (const { from, ofChannels } of unconditional)
      expect(
        publicEvents.filter((each) => each.from === from && each.ofChannels === ofChannels),
        from,
      ).toHaveLength(1);
  });

  it('never changes the id of an event', async () => {
    const { append, read } = setUp();
    await append(ann, privateEvent, post('one'));
    expect((await read()).events[0]!.id).toMatchInlineSnapshot(`"01e0061700000000000000010001b6935ac3"`);
  });

  it('has the external id as of the event, without a read model and wherever reading starts', async () => {
    const { append, read, clock } = setUp();
    for (const event of [post('a'), { type: 'ExternalIdLinked', externalId: '7' } as const, privateEvent, post('b')])
      await append(ann, event);
    const { events } = await read();
    expect(events.map(({ externalId }) => externalId)).toEqual([null, '7', '7']);
    await clock.advance(3_600_000);
    expect((await read({ types: ['post.created'] })).events).toEqual([events[0], events[2]]);
    expect((await read()).events).toEqual(events);
  });

  it('formats times as the API does', () => {
    const times = [0, 7, 999, 1_000, -1, 1_700_000_000_070, 1_700_000_000_001, 1_700_006_399_999, 1_700_006_400_000, 8.64e15];
    expect(times.map(toIsoTime)).toEqual(times.map((time) => new Date(time).toISOString()));
  });
});

describe('pages', () => {
  it('continue after any event without gaps or duplicates, even within a commit', async () => {
    const { append, readAll } = setUp();
    for (let at = 0; at < 30; at += 1) await append(at % 3 ? ann : bob, post(`${at}a`), privateEvent, post(`${at}b`));
    const all = await readAll();
    expect(all).toHaveLength(60);
    for (const [at, { id: after }] of all.entries()) {
      const rest = all.slice(at + 1);
      expect(all.filter(({ id }) => id > after)).toEqual(rest);
      expect(await readAll({ after, limit: 3 })).toEqual(rest);
      expect(await readAll({ after, bytesMax: at * 50 })).toEqual(rest);
      expect(await readAll({ after, limit: 3, userId: ann })).toEqual(rest.filter(({ userId }) => userId === ann));
    }
  });

  it('are limited in bytes', async () => {
    const { append, read } = setUp();
    for (let at = 0; at < 200; at += 1) await append(ann, post('語'.repeat(2_500)));
    const { events, hasMore } = await read();
    expect(Buffer.byteLength(JSON.stringify(events))).toBeLessThan(limits.feedPageBytesMax);
    expect(hasMore).toBe(true);
  });

  it("scan a bounded range, and find one user's events without scanning", async () => {
    const { append, read, subscriptions } = setUp();
    for (let at = 0; at < limits.feedScanCommitsMax * 1.5; at += 1) await append(bob, privateEvent);
    await append(ann, post('last'));
    expect(textsOf((await read({ userId: ann })).events)).toEqual(['last']);
    expect(subscriptions).toEqual([]);
    const first = await read({ waitMs: 1_000 });
    expect(first).toMatchObject({ events: [], hasMore: true });
    expect(textsOf((await read({ after: first.next })).events)).toEqual(['last']);
  });

  it('do little work in each event loop turn, however many consumers read history', async () => {
    const { append, read } = setUp();
    for (let at = 0; at < 1_000; at += 1) await append(ann, post('a'));
    let [finished, turns] = [0, 0];
    const isReading = () => finished < 20;
    const reads = Array.from({ length: 20 }, () => read().finally(() => (finished += 1)));
    for (; isReading(); turns += 1) await nextTurn();
    await Promise.all(reads);
    expect(20_000 / turns).toBeLessThan(1_000);
  });

  it('share one log subscription, which ends when it is idle', async () => {
    const { append, readAll, subscriptions, clock } = setUp();
    for (let at = 0; at < 10; at += 1) await append(ann, post('a'), post('b'));
    await readAll({ limit: 1 });
    await clock.advance(readerIdleMs);
    expect(subscriptions.map(({ aborted }) => aborted)).toEqual([true]);
  });

  it('fail if the log stops delivering commits', async () => {
    const { append, read, log, clock } = setUp();
    await append(ann, post('one'));
    log.subscribe = setUp().log.subscribe;
    const failure = read().catch((error: unknown) => error);
    await clock.advance(limits.feedReadTimeoutMs);
    expect(await failure).toMatchObject({ code: 'LOG_UNAVAILABLE' });
  });
});

describe('waiting', () => {
  it('ends only for a matching event', async () => {
    const { append, read, clock } = setUp();
    await append(ann, post('old'));
    const waiting = read({ after: 'now', userId: ann, waitMs: 1_000 });
    for (const [user, event] of [
      [ann, privateEvent],
      [bob, post('other')],
      [ann, post('new')],
    ] as const) {
      await clock.advance(100);
      await append(user, event);
    }
    expect(textsOf((await waiting).events)).toEqual(['new']);
  });

  it('loses nothing after a timeout, even on an empty log', async () => {
    const { append, read, clock } = setUp();
    const waiting = read({ after: 'now', waitMs: 1_000 });
    await clock.advance(1_000);
    expect(await waiting).toMatchObject({ events: [], hasMore: false });
    await append(ann, post('first'));
    expect(textsOf((await read({ after: (await waiting).next })).events)).toEqual(['first']);
  });
});

describe('a cursor', () => {
  it('is rejected if it comes from another log, or if any character is wrong', async () => {
    const { append, read } = setUp();
    await append(ann, post('one'), post('two'));
    const { next } = await read();
    await expect(setUp('11111111-0000-4000-8000-000000000000').read({ after: next })).rejects.toThrow('a different event log');
    for (let at = 0; at < next.length; at += 1) {
      const after = `${next.slice(0, at)}${next[at] === '0' ? '1' : '0'}${next.slice(at + 1)}`;
      await expect(read({ after })).rejects.toMatchObject({ code: 'CURSOR_INVALID' });
    }
  });

  it('is rejected if the same user has reused its position', async () => {
    const [original, restored] = [setUp(), setUp()];
    await restored.clock.advance(1);
    for (const { append } of [original, restored]) await append(ann, post('one'));
    await expect(restored.read({ after: (await original.read()).next })).rejects.toThrow('restored from an earlier backup');
  });

  it('survives the redaction of its event', async () => {
    const { append, read, log, stored } = setUp();
    await append(ann, post('regret'));
    await append(ann, { type: 'PostDeleted', postId });
    const [created, deleted] = (await read()).events;
    Object.assign(log, await redactDeleted(stored, quietOperation, Date.now()));
    expect((await read()).events[0]).toMatchObject({ id: created!.id, data: { text: '' } });
    expect((await read({ after: created!.id })).events).toEqual([deleted]);
  });

  it('is not rejected by a lagging replica', async () => {
    const { append, read, log, stored } = setUp();
    await append(ann, post('one'));
    const { next: after } = await read();
    const stale = { commitAt: async () => undefined, tail: async () => undefined };
    Object.assign(log, stale);
    // Reading a head confirms the leadership.
    log.head = (stream) => Object.assign(log, stored).head(stream);
    expect((await read({ after })).next).toBe(after);
    log.commitAt = stale.commitAt;
    await expect(read({ after })).rejects.toMatchObject({ code: 'LOG_UNAVAILABLE' });
  });
});
