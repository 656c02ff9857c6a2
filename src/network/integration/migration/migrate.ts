import { waitForLogTail } from '../../model/read-your-writes.ts';
import { resolveAuthors } from './authors.ts';
import type { Authors, Batch, Pass } from './batch.ts';
import { recordInvalidRows } from './ledger/rows.ts';
import { named, summarize, type MigrationResult, type Outcome, type Refusal } from './outcome.ts';
import { refuseAmbiguousPosts } from './plans/ambiguous-posts.ts';
import { planChannels, resolveChannels } from './plans/channels.ts';
import { planDeletedPosts } from './plans/deleted-posts.ts';
import { planBlocks, planFollows } from './plans/follows.ts';
import { planMemberships } from './plans/memberships.ts';
import type { Planner } from './plans/plan.ts';
import { planPosts } from './plans/posts.ts';
import { planLikes } from './plans/reactions.ts';
import { planRecords } from './plans/records.ts';
import { planUsers } from './plans/users.ts';
import { reconcile } from './reconcile.ts';
import { renameUsers } from './renames.ts';
import { referencesOf } from './rows/identity.ts';
import type { InvalidRows } from './rows/invalid-rows.ts';
import type { MigrationRow, PostRow, RowType } from './rows/types.ts';
import { narrowChannels, narrowUsers } from './narrowing/owners.ts';
import { narrowPosts } from './narrowing/posts.ts';
import { currentRows, groupByIdentity } from './rows/duplicates.ts';

/**
 * Applies a batch of rows, which may refer to each other in any order, and to earlier batches. A batch can be repeated or interrupted at any
 * point. The rejected rows are in no particular order.
 * @throws OVERLOADED, TIMEOUT, NOT_CAUGHT_UP
 */
export async function migrateRows(pass: Pass, rows: readonly MigrationRow[], invalid?: InvalidRows): Promise<MigrationResult> {
  const outcomes = new Map<MigrationRow, Outcome>();
  const narrowed = new Set<MigrationRow>();
  const pending = <Type extends RowType>(...types: Type[]) =>
    rows.filter((row): row is Extract<MigrationRow, { type: Type }> => types.includes(row.type as Type) && !outcomes.has(row));
  async function apply<Row extends MigrationRow>(some: readonly Row[], planner: Planner<Row>): Promise<Map<Row, Outcome>> {
    const results = await reconcile(pass, some, planner);
    for (const [row, outcome] of results) outcomes.set(row, outcome);
    return results;
  }

  /** It does not need `update`, because only adding would leave something readable that the product has made private. */
  async function narrow<Row extends MigrationRow>(some: readonly Row[], step: (current: readonly Row[]) => Promise<Row[]>): Promise<void> {
    if (pass.mode === 'compare' || some.length === 0) return;
    for (const row of await step(groupByIdentity(some).flatMap((group) => currentRows(group, pass.mode)))) narrowed.add(row);
  }

  await waitForLogTail(pass.services);
  if (invalid && pass.mode !== 'compare') await recordInvalidRows(pass.services, invalid);
  const references = rows.map((row) => referencesOf(row));
  const renames = await renameUsers(pass, pending('user'));
  const ofUsers = await apply(pending('user'), planUsers(pass, renames));
  const authors = await resolveAuthors(
    pass,
    references.flatMap(({ user }) => user),
    ofUsers,
    invalid,
  );
  await narrow([...ofUsers.keys()], (some) => narrowUsers({ ...pass, ...authors }, some));
  await narrow(pending('channel'), (some) => narrowChannels(pass, some));
  const ofChannels = await apply(pending('channel'), planChannels(pass));
  const channels = await resolveChannels(
    pass,
    references.flatMap(({ channel }) => channel),
    [...ofChannels.keys()],
    invalid,
  );
  const batch: Batch = { ...pass, ...authors, ...channels };
  for (const row of rows) {
    const refusal = checkFormerAccounts(row, authors);
    if (refusal) outcomes.set(row, pass.mode === 'compare' ? { ...refusal, code: 'missing' } : refusal);
  }

  const isGone = ({ deleted, author }: PostRow) => deleted ?? authors.deletedUsers.has(author!);
  await apply(pending('block'), planBlocks(batch));
  await apply(pending('follow'), planFollows(batch));
  await apply(pending('membership'), planMemberships(batch));
  await narrow(pending('post'), (some) => narrowPosts(batch, some));
  for (const [row, refusal] of await refuseAmbiguousPosts(batch, pending('post'))) outcomes.set(row, refusal);
  const gone = pending('post').filter(isGone);
  await apply(gone, planDeletedPosts(batch));
  await apply(pending('post', 'repost'), planPosts(batch, new Map(gone.flatMap((row) => (row.deleted ? [[row.id, row]] : [])))));
  await apply(pending('like'), planLikes(batch));
  await apply(pending('record'), planRecords(batch));
  const renamed = [...renames].flatMap(([row, result]) => (result === 'renamed' ? row : []));
  for (const row of [...narrowed, ...renamed]) if (outcomes.get(row) === 'unchanged') outcomes.set(row, 'updated');
  return summarize(outcomes);
}

/** What went with a deleted account does not return with the user's next one. */
function checkFormerAccounts(row: MigrationRow, { users }: Authors): Refusal | undefined {
  if (row.deleted) return undefined;
  const involved = row.type === 'post' ? [row.author!] : referencesOf(row).user;
  const id = involved.find((each) => users.get(each)?.hasReturned && (row.createdAt ?? 0) < users.get(each)!.createdAt);
  if (id === undefined) return undefined;
  const message = `The ${named('user', id)} deleted their account and signed up again. Only rows with a later "createdAt" are migrated.`;
  return { code: 'account-deleted', message };
}
