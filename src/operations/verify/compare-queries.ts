import type { LogId, UserId } from '../../events/ids.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import { comparePositions, packPosition, type Position } from '../../events/position.ts';
import { limits } from '../../config/limits.ts';
import { readUserLists } from '../../network/graph/relationships/user-lists.ts';
import { readNotifications } from '../../network/feeds/notifications/queries.ts';
import { readHomeTimeline, wholeHome } from '../../network/feeds/timelines/home.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import { compareMemory } from './compare-memory.ts';
import type { Comparison } from './compare-tables.ts';
import { sampleViewers, type Sample, type Viewer } from './sample.ts';
import { networkProjection } from '../../network/tables.ts';

const firstPage = { take: 'first', count: limits.pageSizeMax } as const;

/** Runs the gateway's queries for a sample of users. Correct rows can still yield wrong pages if an index is corrupt. */
export async function compareQueries(comparison: Comparison, sample: Sample): Promise<void> {
  const { live, rebuilt, findings, report } = comparison;
  // As in the gateway, planning these queries would take longer than executing them.
  for (const db of [live, rebuilt]) await db.query({ text: 'set local plan_cache_mode = force_generic_plan' });
  const viewers = await sampleViewers(rebuilt, sample);
  let [entries, notifications] = [0, 0];
  for (const [index, viewer] of viewers.entries()) {
    entries += await compareHome(comparison, viewer);
    notifications += await compareNotifications(comparison, viewer);
    await compareLists(comparison, viewer, viewers[(index + 1) % viewers.length]!.id);
    report({ phase: 'timelines and lists', done: index + 1, total: viewers.length, unit: 'users' });
  }
  findings.markChecked('home timelines', {
    users: viewers.length,
    'of users': await count(rebuilt, `${networkProjection.schema}.users`),
    entries,
  });
  findings.markChecked('notifications', { users: viewers.length, entries: notifications });
  await compareMemory(comparison, viewers);
}

/** Returns how many entries were compared. */
async function compareHome({ live, rebuilt, log, findings }: Comparison, viewer: Viewer): Promise<number> {
  const [actual, expected] = [await readHomeEntries(live, log.id, viewer), await readHomeEntries(rebuilt, log.id, viewer)];
  const missing = new Map(expected.map(({ position, what }) => [packPosition(position), what]));
  const seen = new Set<bigint>();
  for (const [index, { position, what }] of actual.entries()) {
    const place = packPosition(position);
    if (seen.has(place)) findings.addFault('entriesDoubled', what);
    else if (!missing.delete(place)) findings.addFault('entriesForeign', what);
    if (index > 0 && comparePositions(position, actual[index - 1]!.position) > 0) findings.addFault('entriesUnordered', what);
    seen.add(place);
  }
  for (const what of missing.values()) findings.addFault('entriesMissing', what);
  return seen.size;
}

async function readHomeEntries(db: Queryable, logId: LogId, viewer: Viewer) {
  const entries: { readonly position: Position; readonly what: string }[] = [];
  while (entries.length < limits.verifyEntriesPerUserMax) {
    const after = entries.at(-1)?.position;
    const { rows, hasNextPage } = await readHomeTimeline(db, logId, viewer.id, { ...firstPage, ...(after && { after }) }, wholeHome);
    for (const { id, author, entry, position } of rows)
      entries.push({ position: entry?.position ?? position, what: `timeline of ${viewer.handle}: post ${id} by ${author.handle}` });
    if (!hasNextPage) break;
  }
  return entries;
}

/** Returns how many were compared. */
async function compareNotifications({ live, rebuilt, log, findings }: Comparison, { id, handle }: Viewer): Promise<number> {
  const read = async (db: Queryable) =>
    (await readNotifications(db, log.id, id, firstPage)).rows.map(
      ({ kind, actor, postId, position }) =>
        `notifications of ${handle}: ${kind} by ${actor.id}${postId ? ` of ${postId}` : ''} at ${packPosition(position)}`,
    );
  const [actual, missing] = [await read(live), new Set(await read(rebuilt))];
  for (const what of actual) if (!missing.delete(what)) findings.addFault('notifications', `${what}: unexpected or duplicated`);
  for (const what of missing) findings.addFault('notifications', `${what}: missing`);
  return actual.length;
}

/**
 * Compares the viewer's mutes and blocks, the followers and followees of `owner`, and the likes and reposts of the owner's most liked post
 * outside channels. The expected values share no SQL with the gateway, so a wrong query is detected too.
 */
async function compareLists({ live, rebuilt, log, findings }: Comparison, viewer: Viewer, owner: UserId): Promise<void> {
  const ids = async (text: string, ...values: unknown[]) =>
    (await rebuilt.query<{ id: string }>({ name: text, text, values })).map(({ id }) => id);
  const [post] = await ids(
    `select id from ${networkProjection.schema}.posts where author_id = $1 and not in_channel order by like_count desc, place limit 1`,
    owner,
  );
  const blocks = `select blocked as id from ${networkProjection.schema}.blocks where blocker = $1 union select blocker from ${networkProjection.schema}.blocks where blocked = $1`;
  const hidden = await ids(blocks, viewer.id);
  const lists = [
    ['followers', owner, `follower from ${networkProjection.schema}.follows where followee`],
    ['following', owner, `followee from ${networkProjection.schema}.follows where follower`],
    ['muted', viewer.id, `muted from ${networkProjection.schema}.mutes where muter`],
    ['blocked', viewer.id, `blocked from ${networkProjection.schema}.blocks where blocker`],
    ['likedBy', post, `user_id from ${networkProjection.schema}.likes where post_id`],
    ['repostedBy', post, `user_id from ${networkProjection.schema}.reposts where post_id`],
  ] as const;
  for (const [list, of, source] of lists) {
    if (of === undefined) continue;
    const text = `select who || ' ' || since as id from (select place, ${source} = $1) listed (since, who)
      join ${networkProjection.schema}.users on users.id = who left join ${networkProjection.schema}.absences on user_id = who
      where state is null and who <> all($2) order by since desc limit ${firstPage.count}`;
    const expected = hidden.includes(of) ? [] : await ids(text, of, list === 'blocked' ? [] : hidden);
    const [page] = await readUserLists(live, log.id, viewer.id, list, [of as UserId | PostId], firstPage);
    const actual = page!.rows.map(({ user, position }) => `${user.id} ${packPosition(position)}`);
    if (actual.join() !== expected.join())
      findings.addFault('lists', `${list} of ${of}, as ${viewer.handle} sees it: found ${actual.length}, expected ${expected.length}`);
  }
}

async function count(db: Queryable, from: string): Promise<number> {
  const [found] = await db.query<{ count: string }>({ text: `select count(*) from ${from}` });
  return Number(found!.count);
}
