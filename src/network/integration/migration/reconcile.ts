import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Pass } from './batch.ts';
import { recordPosts } from './ledger/posts.ts';
import { findOutdatedRows, findRowEntries, isOutdated, recordRows } from './ledger/rows.ts';
import { changedInStarling, type Outcome, type Refusal } from './outcome.ts';
import type { Change, Plan, Planner } from './plans/plan.ts';
import { chooseRow, contradicts, describeContradiction, groupByIdentity } from './rows/duplicates.ts';
import { grantsAccess, isDeletion, isPastPeriod } from './rows/identity.ts';
import type { MigrationRow } from './rows/types.ts';
import { forEachAtOnce, sendWrites, type WriteResult } from './send.ts';

// Every type of row and every mode takes the same steps: a planner finds the differences, and the mode decides which of them to write.
//
// A plan can be out of date when its command arrives, so the actor has the last word, and ignores a command that would repeat or override
// something. The row is then planned again. If the actor ignores it a second time, no concurrent request was the cause, but a user's change.

const outdated: Refusal = {
  code: 'outdated',
  message: 'Starling has received a newer row for it, and ignores this one. To apply it anyway, give it a later "updatedAt".',
};
const needsUpdate: Refusal = { code: 'conflict', message: 'Starling keeps what it has, unless you ask for an update.' };

/** Makes Starling agree with the rows, as far as the mode allows. Returns once the read model shows the result. */
export async function reconcile<Row extends MigrationRow>(
  pass: Pass,
  all: readonly Row[],
  planner: Planner<Row>,
): Promise<Map<Row, Outcome>> {
  const outcomes = new Map<Row, Outcome>();
  if (all.length === 0) return outcomes;
  const rows = all.toSorted((a, b) => (a.createdAt ?? 0) - (b.createdAt ?? 0));
  if (pass.mode === 'compare') {
    const superseded = await findOutdatedRows(
      pass.services,
      rows.filter((row) => isPastPeriod(row) && !isDeletion(row)),
    );
    return new Map([...(await planner(rows))].map(([row, plan]) => [row, superseded.has(row) ? 'unchanged' : toFinding(plan)]));
  }

  const groups = new Map(groupByIdentity(all).map((group) => [chooseRow(group, pass.mode), group]));
  const ignored = new Set<Row>();
  for (let pending = rows.filter((row) => groups.has(row)); pending.length > 0; pending = pending.filter((row) => !outcomes.has(row))) {
    const changes = await planRound(pass, pending, groups, planner, outcomes);
    for (const [row, result] of await write(pass, changes)) {
      if (result === 'skipped') continue;
      if (result !== 'ignored') outcomes.set(row, result);
      else if (ignored.has(row)) outcomes.set(row, refuse(pass, changes.get(row)!, changedInStarling));
      else ignored.add(row);
    }
  }

  const others = new Map(
    [...groups].flatMap(([chosen, group]) => group.flatMap((row) => (row === chosen ? [] : [[row, chosen] as const]))),
  );
  for (const [row, plan] of others.size > 0 ? await planner([...others.keys()], { areOverruled: true }) : []) {
    const chosen = others.get(row)!;
    const ofChosen = outcomes.get(chosen)!;
    if (!isChange(plan)) outcomes.set(row, plan);
    else if (plan.isMissing && typeof ofChosen === 'object') outcomes.set(row, ofChosen);
    else outcomes.set(row, contradicts(row, chosen) ? overrule(pass, plan, chosen) : ignore(pass, row, plan));
  }
  return outcomes;
}

/** Returns the changes to write, and adds the other rows to `outcomes`. */
async function planRound<Row extends MigrationRow>(
  pass: Pass,
  rows: readonly Row[],
  groups: ReadonlyMap<Row, readonly Row[]>,
  planner: Planner<Row>,
  outcomes: Map<Row, Outcome>,
) {
  const [plans, entries] = await Promise.all([planner(rows), findRowEntries(pass.services, rows)]);
  const changes = new Map<Row, Change>();
  const current: Row[] = [];
  for (const [row, plan] of plans) {
    // A role that takes precedence over a newer row also does so if an earlier pass has written that row.
    const isOld = (row.type === 'membership' ? groups.get(row)! : [row]).every((each) => isOutdated(each, entries.get(row)!));
    if (!isChange(plan)) outcomes.set(row, plan);
    else if (isOld) outcomes.set(row, ignore(pass, row, plan));
    else if (entries.get(row)!.isHeld && grantsAccess(row)) outcomes.set(row, refuse(pass, plan, changedInStarling));
    else if (!plan.isMissing && pass.mode === 'create') outcomes.set(row, refuse(pass, plan, needsUpdate));
    else if (plan.refusal && !plan.writes?.length) outcomes.set(row, refuse(pass, plan, plan.refusal));
    else changes.set(row, plan);
    // Even if it cannot return, the rows that depend on it must no longer count as deleted with it.
    const isRestored = 'id' in row && !row.deleted && entries.get(row)!.isDeleted;
    if (!isOld && (plan === 'unchanged' || isChange(plan) || row.updatedAt !== undefined || isRestored)) current.push(row);
  }
  // This comes first, so that no interruption lets an older row override these. The same rows can still be repeated.
  await recordRows(pass.services, current, entries);
  return changes;
}

async function write<Row>({ services }: Pass, changes: ReadonlyMap<Row, Change>): Promise<Map<Row, Outcome | 'ignored' | 'skipped'>> {
  const outcomes = new Map<Row, Outcome | 'ignored' | 'skipped'>();
  if (changes.size === 0) return outcomes;
  await recordPosts(
    services,
    [...changes.values()].flatMap(({ postEntry }) => postEntry ?? []),
  );
  await forEachAtOnce(
    [...changes.values()].flatMap(({ prepare }) => prepare ?? []),
    (prepare) => prepare(),
  );
  const results = await sendWrites(
    services,
    [...changes.values()].flatMap(({ writes = [] }) => writes),
  );
  await forEachAtOnce([...changes], async ([row, change]) => {
    const { run, writes = [], refusal, isMissing } = change;
    const failure = writes
      .map((each) => results.get(each)!)
      .find((result): result is Exclude<WriteResult, 'recorded'> => result !== 'recorded');
    const success = refusal ? explain(change, refusal) : isMissing ? 'created' : 'updated';
    outcomes.set(row, run ? ((await run()) ?? 'ignored') : (failure ?? success));
  });
  await waitForLogTail(services);
  return outcomes;
}

/** Without `update`, whatever was undone counts as migrated before, and every other difference is a conflict. */
function refuse({ mode }: Pass, change: Change, refusal: Refusal): Outcome {
  if (mode === 'update') return explain(change, refusal);
  return change.isMissing ? 'unchanged' : explain(change, { ...(change.refusal ?? needsUpdate), code: 'conflict' });
}

function overrule({ mode }: Pass, change: Change, chosen: MigrationRow): Outcome {
  if (mode === 'create' && change.isMissing && !isDeletion(chosen)) return 'unchanged';
  return explain(change, { code: mode === 'update' ? 'outdated' : 'conflict', message: describeContradiction(chosen) });
}

const ignore = (pass: Pass, row: MigrationRow, change: Change): Outcome =>
  isPastPeriod(row) && !isDeletion(row) ? 'unchanged' : refuse(pass, change, outdated);

function toFinding(plan: Plan): Outcome {
  if (plan === 'unchanged') return plan;
  if (!isChange(plan)) return { ...plan, code: 'missing' };
  return { code: plan.isMissing ? 'missing' : 'different', message: plan.refusal ? explain(plan, plan.refusal).message : plan.difference };
}

const explain = ({ difference }: Change, { code, message }: Refusal): Refusal => ({ code, message: `${difference} ${message}` });

const isChange = (plan: Plan): plan is Change => typeof plan === 'object' && 'difference' in plan;
