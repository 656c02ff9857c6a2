import { expect, test } from 'vitest';
import type { RecordedCommit } from '../../../src/events/event-log.ts';
import { compareLiveData } from '../../../src/operations/erase/checks/compare-live-data.ts';
import { seedsToRun } from '../../support/seeds.ts';
import { usePostgres } from '../projections/setup.ts';
import { createChoices, markersIn } from './choices.ts';
import { replayRows } from './derived-state.ts';
import { erase, operation, logOf } from './erase.ts';
import { writeRandomHistory } from './random-history.ts';

const postgres = usePostgres();
const samplesPerField = 3;

/** A report that is closed on both sides of the cutoff looks open in the tables, which stops that one run. It takes a race to cause that. */
function closingReportsOnce(commits: readonly RecordedCommit[]): RecordedCommit[] {
  const closed = new Set<string>();
  const isFirst = (id: string): boolean => closed.size < closed.add(id).size;
  return commits.map((commit) => {
    const [event, ...effects] = commit.events;
    if (event.type === 'ModerationDecided')
      return { ...commit, events: [{ ...event, reportIds: event.reportIds.filter(isFirst) }, ...effects] };
    return event.type === 'ReportClosed' && !isFirst(event.reportId) ? { ...commit, events: [{ type: 'CommandNoted' }] } : commit;
  });
}

async function projectHistory(commits: readonly RecordedCommit[]) {
  const original = await logOf(commits);
  const { database, reach } = await postgres.project(original);
  await reach((await original.tail())!.position, 120_000);
  const check = async (copy: readonly RecordedCommit[], scope = { cutoff: commits.length, now: commits.at(-1)!.time }) =>
    compareLiveData({
      original,
      copy: await logOf(copy),
      ...scope,
      database,
      operation,
      pauseIfDue: async () => undefined,
    });
  return { commits, check };
}

test.each(seedsToRun(2))(
  'the live data check accepts a correct copy while the tables are past the cutoff (seed %i)',

  async (seed) => {
    const { commits, check } = await projectHistory(closingReportsOnce((await writeRandomHistory(seed)).commits));
    const { pick, below } = createChoices(seed);
    for (let round = 0; round < 6; round += 1) {
      const { commit: cutoff, time: now } = pick(commits)!;
      await expect(
        check((await erase(commits, { cutoff, now, deletedBy: now - below(30_000) })).redacted, { cutoff, now }),
      ).resolves.toBeUndefined();
    }
  },
);

// The comparison of tables notices the loss of any text that they contain, so this check has to cover all other text.
test.each(seedsToRun(2))('the live data check rejects the loss of live text that no table has (seed %i)', async (seed) => {
  const { commits, check } = await projectHistory((await writeRandomHistory(seed)).commits);
  const { redacted, plan } = await erase(commits, { now: commits.at(-1)!.time });
  await check(redacted);
  const inTables = new Set(markersIn(await replayRows(await postgres.createDatabase(), commits)));
  const held = new Set(plan.holds().map(({ postId }) => postId));
  const values = redacted.flatMap(({ events }, index) =>
    events.flatMap((event) => {
      // A hold keeps a whole version, including parts that moderators are not shown, such as the images of a closed case.
      const isHeld = Object.values(event).some((value) => held.has(value as string));
      return Object.entries(event)
        .filter(([field]) => !isHeld || field === 'text')
        .flatMap(([field, value]) => markersIn(value).map((marker) => ({ field: `${event.type}.${field}`, index, marker })));
    }),
  );
  const onlyInLog = Map.groupBy(
    values.filter(({ marker }) => !inTables.has(marker)),
    ({ field }) => field,
  );
  expect(onlyInLog.size).toBeGreaterThan(0);

  const unnoticed: string[] = [];
  for (const { field, index, marker } of [...onlyInLog.values()].flatMap((all) => all.slice(-samplesPerField))) {
    const wrong = JSON.parse(JSON.stringify(redacted[index]).replaceAll(new RegExp(marker, 'gi'), ''));
    await check(redacted.with(index, wrong)).then(
      () => unnoticed.push(`${field} in commit ${index + 1}`),
      (error: unknown) => expect(error).toMatchObject({ code: 'ERASURE_UNSAFE' }),
    );
  }
  expect(unnoticed).toEqual([]);
});
