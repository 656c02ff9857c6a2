import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';
import { expect, test } from 'vitest';
import type { RecordedCommit } from '../../../src/events/event-log.ts';
import { userStreamOf } from '../../../src/events/ids.ts';
import { isRedacted } from '../../../src/events/redaction.ts';
import type { ErasureScope, Hold } from '../../../src/operations/erase/plan.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { isOneSeed, seedsToRun } from '../../support/seeds.ts';
import { releasedPath, releasedSets } from '../../released/sets.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { readWholeLog } from '../../support/whole-log.ts';
import { usePostgres } from '../projections/setup.ts';
import { createChoices, markersIn } from './choices.ts';
import { findCoveringSeeds } from './covering-seeds.ts';
import { actorStates, differingRows, projectRows, replayRows, type Rows } from './derived-state.ts';
import { erase, operation, logOf } from './erase.ts';
import { writeRandomHistory } from './random-history.ts';
import { compareLiveData } from '../../../src/operations/erase/checks/compare-live-data.ts';
import { packEventPosition } from '../../../src/events/position.ts';
import { live as liveSchema } from '../../../src/network/model/sql/live-schema.ts';

const postgres = usePostgres();
const coverage = await findCoveringSeeds();
const seeds = [...new Set([...seedsToRun(3), ...(isOneSeed ? [] : coverage.seeds)])];

type Commits = readonly RecordedCommit[];

test('the random histories use every command and every personal field', () => {
  expect(coverage.unused, 'add a generator to random-commands.ts, or raise its weight').toEqual([]);
  expect(coverage.undeclared, 'declare these fields as personal').toEqual([]);
});

test.each(seeds)('erasure removes all deleted text and changes nothing else (seed %i)', async (seed) => {
  const { commits } = await writeRandomHistory(seed);
  const { below, pick } = createChoices(seed);
  const database = await postgres.createDatabase();
  const rows = await projectRows(database, commits, 20 + below(60));

  const { redacted, plan } = await eraseAndCompare(database, commits, rows);
  await passSafetyCheck(database, commits);
  const live = liveMarkers(commits, rows);
  const unheld = redacted.filter((commit) => !plan.holds().some((hold) => isEvidence(commit, hold)));
  expect(unheld.filter((commit) => markersIn(commit).some((marker) => !live.has(marker)))).toEqual([]);
  const remaining = new Set(markersIn(redacted.map(({ events }) => events)));
  expect([...live].filter((marker) => !remaining.has(marker))).toEqual([]);

  const { commit: cutoff, time: now } = pick(commits.slice(300))!;
  const partial = await eraseAndCompare(database, commits, rows, { cutoff, now, deletedBy: now - below(30_000) });
  expect(partial.redacted.slice(cutoff)).toEqual(commits.slice(cutoff));
  const next = await erase(partial.redacted);
  expect(markersIn(next.redacted.map(({ events }) => events)).filter((marker) => !remaining.has(marker))).toEqual([]);
  expect(actorStates(next.redacted)).toEqual(actorStates(commits));
});

test.each(['v2', ...releasedSets.map(({ name }) => name)])(
  'erasure changes no rows or actors of the released data set %s',

  async (set) => {
    const directory = await tempDir('released');
    await promisify(execFile)('tar', ['xzf', releasedPath(`data-${set}.tgz`), '-C', directory]);
    const { commits } = await readWholeLog(join(directory, 'data'));
    const database = await postgres.createDatabase();
    await eraseAndCompare(database, commits, await projectRows(database, commits, 20));
    await passSafetyCheck(database, commits);
  },
);

async function eraseAndCompare(database: Database, commits: Commits, rows: Rows, scope: Partial<ErasureScope> = {}) {
  const { plan, redacted } = await erase(commits, scope);
  expect(redacted.some(isRedacted)).toBe(true);
  expect(redacted.map(isRedacted)).toEqual(
    commits.map((commit, index) => isRedacted(commit) || !isDeepStrictEqual(commit, redacted[index])),
  );
  expect(redacted.map(structureOf)).toEqual(commits.map(structureOf));
  expect(redacted, 'storage preserves what the plan returns').toEqual(commits.map(plan.redact));
  expect(differingRows(rows, await replayRows(database, redacted))).toEqual([]);
  expect(actorStates(redacted.slice(0, scope.cutoff))).toEqual(actorStates(commits.slice(0, scope.cutoff)));
  expect(actorStates(redacted)).toEqual(actorStates(commits));

  const again = await erase(redacted, scope);
  expect(
    redacted.filter((commit) => again.plan.redact(commit) !== commit),
    'erasure is idempotent',
  ).toEqual([]);
  expect(again.plan.holds()).toEqual(plan.holds());
  return { plan, redacted };
}

/** A false alarm from this check would stop every erasure. It reads the tables that were built last. */
async function passSafetyCheck(database: Database, commits: Commits): Promise<void> {
  const { commit: cutoff, time: now } = commits.at(-1)!;
  const [original, copy] = [await logOf(commits), await logOf((await erase(commits, { now })).redacted)];
  await database.query({
    text: 'insert into starling.checkpoints (projection, log_id, version, epoch, place) values ($1, $2, 0, 0, $3)',
    values: [liveSchema, original.id, packEventPosition(cutoff, 0)],
  });
  await compareLiveData({ original, copy, cutoff, now, database, operation, pauseIfDue: () => undefined });
}

const structureOf = ({ metadata: _metadata, events, ...commit }: RecordedCommit) => ({ ...commit, events: events.length });

/** Uses no redaction rule: text is live if the tables of the original log have it, or if a live post's edit history or the About page shows it. */
function liveMarkers(commits: Commits, rows: Rows): Set<string> {
  const posts = new Set([...rows['network.posts']!, ...rows['network.hidden_posts']!].map(({ id }) => id));
  const versions = commits
    .flatMap(({ events }) => events)
    .filter((event) => event.type === 'PostCreated' || event.type === 'PostEdited')
    .filter(({ postId }) => posts.has(postId));
  const description = commits.findLast(({ events }) => events[0].type === 'SiteDescribed')?.events;
  return new Set(markersIn([rows, description, versions.map(({ text, details }) => ({ ...details, text, media: null }))]));
}

function isEvidence({ stream, events }: RecordedCommit, { userId, postId }: Hold): boolean {
  if (stream !== userStreamOf(userId)) return false;
  const [event] = events;
  if (event.type === 'PostCreated' || event.type === 'PostEdited' || event.type === 'LinkPreviewAttached') return event.postId === postId;
  if (event.type === 'MessageSent') return event.messageId === postId;
  return postId === undefined && events.some(({ type }) => type === 'UserRegistered' || type === 'ProfileChanged');
}
