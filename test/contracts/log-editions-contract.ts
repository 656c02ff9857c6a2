import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { LogEditions } from '../../src/events/editions.ts';
import {
  LogCorrupt,
  LogUnavailable,
  WrongExpectedVersion,
  type EventLog,
  type RecordedCommit,
  type StreamHead,
} from '../../src/events/event-log.ts';
import {
  allCommits,
  appendPost,
  appendPosts,
  collect,
  postOf,
  redact,
  redactedDraft,
  rewrite,
  secret,
  streamOf,
} from '../support/editions.ts';
import type { EventLogCapabilities, LogUnderTest } from './event-log-contract.ts';

/** The contract tests for adapters that implement `LogEditions`. If the fixture has `another`, that instance reads and appends. */
export function logEditionsContract(
  name: string,
  createLog: () => Promise<LogUnderTest>,
  { notPersistent }: Pick<EventLogCapabilities, 'notPersistent'> = {},
): void {
  describe(`${name} satisfies the log editions contract`, () => {
    let fixture: LogUnderTest;
    let log: EventLog;
    let other: EventLog;
    let editions: LogEditions;
    let ending: AbortController;
    let oldHeads: StreamHead[];
    let heads: StreamHead[];
    let original: RecordedCommit[];

    beforeEach(async () => {
      fixture = await createLog();
      log = fixture.log;
      other = (await fixture.another?.()) ?? log;
      editions = log.editions!;
      ending = new AbortController();
      oldHeads = await appendPosts(log, 4, 'kept');
      heads = await appendPosts(log, 4, secret);
      original = await allCommits(other);
    });
    afterEach(async () => {
      ending.abort();
      await fixture.remove();
    });

    it('reports its size, and no obstacle', async () => {
      expect(await editions.size()).toBeGreaterThan(0);
      expect(await editions.obstacle()).toBeUndefined();
    });

    it('shows a draft only through its own read-only log', async () => {
      const draft = await redactedDraft(log);
      expect([draft.log.id, draft.log.namespace]).toEqual([log.id, log.namespace]);
      expect(await allCommits(draft.log)).toEqual(original.map(redact));
      expect(await draft.log.head(streamOf(0))).toEqual(heads[0]);
      await expect(appendPost(draft.log, 0, 'new')).rejects.toThrow(LogUnavailable);
      expect(await allCommits(other)).toEqual(original);
      await draft.discard();
    });

    it('serves every kind of read from the new edition', async () => {
      const tail = await other.tail();
      await (await redactedDraft(log)).activate();
      const expected = original.map(redact);
      const { position } = heads[0]!;
      expect(await other.commitAt(position)).toEqual(expected[position.commit - 1]);
      expect(await collect(other.read(streamOf(0)))).toEqual(expected.filter(({ stream }) => stream === streamOf(0)));
      expect(await allCommits(other)).toEqual(expected);
      expect(await other.tail()).toEqual(tail);
    });

    it('copies the commits that the draft lacks unchanged', async () => {
      const draft = await editions.begin();
      const redacted = original.slice(0, 6).map(redact);
      await draft.append(redacted);
      await appendPosts(other, 6, secret);
      const rest = (await allCommits(log)).slice(6);
      await draft.activate();
      expect(await allCommits(other)).toEqual([...redacted, ...rest]);
    });

    it('checks expected versions from the former edition', async () => {
      await rewrite(log);
      await expect(other.append(streamOf(0), oldHeads[0]!, postOf('new'))).rejects.toThrow(WrongExpectedVersion);
      await expect(other.append(streamOf(0), 'no-stream', postOf('new'))).rejects.toThrow(WrongExpectedVersion);
      expect(await other.append(streamOf(0), heads[0]!, postOf('new'))).toMatchObject({ version: 2, position: { commit: 9 } });
    });

    it('loses no append and fails none during repeated switches, and a subscriber sees each once', async () => {
      const seen: number[] = [];
      const subscriber = (async () => {
        for await (const batch of other.subscribe('start', ending.signal)) {
          seen.push(...batch.map(({ commit }) => commit));
          if (batch.at(-1)?.stream === streamOf(99)) return;
        }
      })();
      const acknowledged: [commit: number, stream: string, version: number][] = [];
      let isWriting = true;
      const writers = heads.map(async (head, stream) => {
        for (let count = 0; isWriting && count < 2_000; count += 1) {
          head = await other.append(streamOf(stream), head, postOf('new'));
          acknowledged.push([head.position.commit, streamOf(stream), head.version]);
        }
      });
      for (let round = 0; round < 3; round += 1) await rewrite(log);
      isWriting = false;
      await Promise.all(writers);
      await appendPost(other, 99, 'last');
      await subscriber;

      const commits = await allCommits(log);
      const appended = commits.slice(original.length, -1).map(({ commit, stream, firstVersion }) => [commit, stream, firstVersion]);
      expect(appended).toEqual(acknowledged.toSorted(([a], [b]) => a - b));
      expect(seen).toEqual(commits.map((_, index) => index + 1));
    });

    it('continues a read and a subscription that are in progress', async () => {
      // These exceed the size of one batch.
      for (let count = 0; count < 300; count += 1) await appendPost(log, 9, 'x'.repeat(16_000));
      const expected = (await allCommits(log)).slice(original.length).map(({ commit }) => commit);
      const after = { logId: log.id, commit: original.length, index: 0 };
      for (const batches of [other.read(streamOf(9)), other.subscribe(after, ending.signal)]) {
        const seen: number[] = [];
        for await (const batch of batches) {
          if (seen.length === 0) {
            expect(batch.length).toBeLessThan(expected.length);
            await rewrite(log);
          }
          if (seen.push(...batch.map(({ commit }) => commit)) >= expected.length) break;
        }
        expect(seen).toEqual(expected);
      }
    });

    it.each([
      ['a gap', 2],
      ['a repeated commit', 0],
    ])('rejects %s in a draft', async (_, index) => {
      const draft = await editions.begin();
      await draft.append([original[0]!]);
      await expect(draft.append([original[index]!])).rejects.toThrow(LogCorrupt);
      await draft.discard();
    });

    it.each(['discard', 'begin', 'removeOthers'] as const)('cannot activate a draft after %s', async (step) => {
      const draft = await redactedDraft(log);
      await (step === 'discard' ? draft.discard() : editions[step]());
      await expect(draft.activate()).rejects.toThrow(LogUnavailable);
      expect(await allCommits(other)).toEqual(original);
      await appendPost(other, 0, 'new');
    });

    it('cancels the switch if its confirmation fails', async () => {
      const draft = await redactedDraft(log);
      const veto = new Error('canceled');
      const confirm = async () => {
        expect(await allCommits(log)).toEqual(original);
        throw veto;
      };
      await expect(draft.activate(confirm)).rejects.toBe(veto);
      await draft.discard();
      expect(await allCommits(other)).toEqual(original);
      await appendPost(other, 0, 'new');
    });

    it('keeps the newer draft when an older one is discarded', async () => {
      const older = await editions.begin();
      const newer = await redactedDraft(log);
      await older.discard();
      await newer.activate();
      expect(await allCommits(other)).toEqual(original.map(redact));
    });

    it('never deletes the current edition', async () => {
      await editions.removeOthers();
      const draft = await redactedDraft(log);
      await draft.activate();
      await draft.discard();
      await editions.removeOthers();
      await editions.removeOthers();
      expect(await allCommits(other)).toEqual(original.map(redact));
    });

    if (notPersistent !== undefined) return;

    it('keeps the new edition, and ignores an abandoned draft, when it is reopened', async () => {
      await rewrite(log);
      const head = await appendPost(log, 0, secret);
      const expected = await allCommits(log);
      await redactedDraft(log);
      const reopened = await fixture.reopen();
      expect([reopened.id, reopened.namespace]).toEqual([log.id, log.namespace]);
      expect(await allCommits(reopened)).toEqual(expected);
      expect([await reopened.head(streamOf(0)), await reopened.head(streamOf(1))]).toEqual([head, heads[1]]);
    });
  });
}
