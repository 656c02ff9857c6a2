import { isDeepStrictEqual } from 'node:util';
import { describe, expect, test } from 'vitest';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { newLogId, newNamespace } from '../../../../src/events/ids.ts';
import { encodeStored } from '../../../../src/events/lmdb/format.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { toPattern } from '../../../../src/network/graph/filters/patterns.ts';
import { findSystemStream } from '../../../../src/network/system-streams.ts';
import { findReadModels } from '../../../../src/operations/log-repair/read-models.ts';
import { correctFlippedBit } from '../../../../src/operations/log-repair/remains.ts';
import { systemRandom } from '../../../../src/platform/random.ts';
import { seedsToRun } from '../../../support/seeds.ts';
import { readAll } from '../../../support/whole-log.ts';
import { usePostgres } from '../../projections/setup.ts';
import { createWriter, startTime } from '../../projections/writer.ts';
import { erase, logOf } from '../../redaction/erase.ts';
import { writeRandomHistory } from '../../redaction/random-history.ts';
import { repair, without, type History } from './plans.ts';
import type { RecordedCommit } from '../../../../src/events/event-log.ts';

const postgres = usePostgres();
const rewound = { type: 'SiteRewound', cause: 'restore' } as const;

/** A registration, and a post for each letter. "R" is a restore, which changes the log id. */
async function historyOf(letters: string): Promise<History> {
  const { log, register, post, append } = createWriter();
  await register(1);
  for (const [index, letter] of letters.split('').entries())
    await (letter === 'R' ? append(findSystemStream(rewound)!, [rewound]) : post(1, index, letter, startTime + letter.charCodeAt(0)));
  return { id: letters.includes('R') ? newLogId(systemRandom) : log.id, namespace: log.namespace, commits: await readAll(log) };
}

test.for([
  ['an earlier backup', 'abcd', 'ab', [3], [3]],
  ['a backup that ends inside the gap', 'abcd', 'ab', [3, 4], [3]],
  ['the backup that the site was restored from', 'abRc', 'ab', [3], [3]],
  ['the original of a restored site, before the restore', 'abRc', 'abxy', [3], [3]],
  ['the original of a restored site, after the restore', 'abRc', 'abxy', [5], []],
  ['the original of a restored site, if the restore is lost too', 'abRc', 'abxy', [4, 5], []],
  ['a restored copy', 'abcd', 'abRx', [4, 5], []],
  ['a copied directory, before it diverged', 'abcd', 'abxy', [2], [2]],
  ['a copied directory, where it diverged', 'abcd', 'abxy', [4], []],
  ['a copied directory that went on alone', 'ab', 'abxy', [2], [2]],
] as const)('takes only its own commits from %s', async ([, ours, theirs, lost, taken]) => {
  const { backups } = await repair(without(await historyOf(ours), ...lost), [without(await historyOf(theirs))]);
  expect(backups[0]!.taken).toEqual(taken);
});

test('the remains of a commit expose a diverged backup that ends with it', async () => {
  const history = await historyOf('abcd');
  const remainsOf = () => encodeStored(history.commits[3]!, eventTypes).subarray(0, -9);
  const { backups } = await repair({ ...without(history, 4), remainsOf }, [without(await historyOf('abx'))]);
  expect(backups).toMatchObject([{ taken: [], problem: 'other-history' }]);
});

test('joins backups that are damaged in different places, and restores a lost end and a damaged namespace', async () => {
  const history = await historyOf('abcdef');
  const cut = without({ ...history, namespace: newNamespace(systemRandom), commits: history.commits.slice(0, 5) }, 2, 3);
  const readModels = { logId: history.id, last: history.commits.length } as never;
  const { commits, descriptor } = await repair({ ...cut, isEndCertain: false }, [without(history, 2), without(history, 3)], readModels);
  expect({ ...descriptor, commits }).toEqual(history);
});

test('corrects any single flipped bit, and never two', async () => {
  const commit = (await historyOf('a')).commits[1]!;
  const bits = encodeStored(commit, eventTypes).length * 8;
  function flip(...flipped: number[]): Buffer {
    const bytes = encodeStored(commit, eventTypes);
    for (const bit of flipped) bytes[bit >> 3]! ^= 1 << (bit & 7);
    return bytes;
  }
  for (let bit = 0; bit < bits; bit += 1) {
    expect(correctFlippedBit(2, flip(bit))).toEqual(commit);
    expect(correctFlippedBit(2, flip(bit, (bit + 77) % bits))).toBeUndefined();
  }
});

describe.for(seedsToRun(1))('every commit from a backup before an erasure equals the lost one (seed %i)', (seed) => {
  test.for(['completed', 'interrupted after its switch', 'interrupted before its switch'])('the erasure was %s', async (outcome) => {
    const { log: original, commits } = await writeRandomHistory(seed);
    const scope = { cutoff: commits.length, deletedBy: commits.at(-300)!.time, now: commits.at(-1)!.time + 60_000 };
    const log = await logOf(outcome.includes('before') ? commits : (await erase(commits, scope)).redacted);
    const record = (event: DomainEvent) => log.append(findSystemStream(event)!, 'no-stream', { time: scope.now, events: [event] });
    await record({ type: 'ErasureStarted', attempt: 1, ...scope });
    if (outcome === 'completed') await record({ type: 'ErasureCompleted', holds: 0, ...scope });
    const { database, reach } = await postgres.project(log);
    await reach((await log.tail())!.position);
    const [live, readModels] = [{ ...log, commits: await readAll(log) }, await findReadModels(database)];

    const { redacted: withoutGrace } = await erase(commits);
    // Nothing tells whether such a word was erased, so it may go before its grace period has ended.
    const isEndedWord = (commit: RecordedCommit) =>
      ['WordMuted', 'TagFollowed'].includes(commit.events[0].type) && isDeepStrictEqual(commit, withoutGrace[commit.commit - 1]);
    // Nor does anything tell whether a mute was ended or replaced. Only the latest mute of a word has an effect.
    const mutedIn = ({ events: [event] }: RecordedCommit) => (event.type === 'WordMuted' ? toPattern(event.word) : undefined);
    const isReplacedMute = (commit: RecordedCommit) =>
      mutedIn(commit) === toPattern('') &&
      commits
        .slice(commit.commit)
        .some((later) => later.stream === commit.stream && mutedIn(later) === mutedIn(commits[commit.commit - 1]!));
    const mayDiffer = (commit: RecordedCommit) => isEndedWord(commit) || isReplacedMute(commit);

    const rounds = 4;
    for (let round = 0; round < rounds; round += 1) {
      const lost = commits.flatMap(({ commit }) => (commit % rounds === round ? commit : []));
      const repaired = await repair(without(live, ...lost), [without({ ...original, commits })], readModels);
      const differing = lost.filter(
        (number) => !isDeepStrictEqual(repaired.commits[number - 1], live.commits[number - 1]) && !mayDiffer(repaired.commits[number - 1]!),
      );
      expect(differing.map((number) => repaired.commits[number - 1])).toEqual(differing.map((number) => live.commits[number - 1]));
    }
  });
});
