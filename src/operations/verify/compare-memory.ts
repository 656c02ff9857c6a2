import { getHeapStatistics } from 'node:v8';
import { live as schema } from '../../network/model/sql/live-schema.ts';
import { entriesPerOwnerMax } from '../../network/feeds/timelines/memory/entry-lists.ts';
import { loadTimelineIndex, type TableSource } from '../../network/feeds/timelines/memory/load.ts';
import { limits } from '../../config/limits.ts';
import { readHomeTimeline, wholeHome } from '../../network/feeds/timelines/home.ts';
import { readPublicTimeline, readUserTimelines } from '../../network/feeds/timelines/queries.ts';
import { positionParameter } from '../../events/position.ts';
import type { Page } from '../../projections/pages.ts';
import type { PostRow } from '../../network/model/rows/post-row.ts';
import type { Comparison } from './compare-tables.ts';
import type { Viewer } from './sample.ts';
import { homePage, profilePage, publicPage, type IndexedPage } from '../../network/feeds/timelines/memory/pages.ts';

const range = { take: 'first', count: limits.pageSizeMax } as const;
const wholeProfile = { replies: true, reposts: true };

/** The memory budget for timelines. Pages that need older entries are not compared. */
const memoryBytesMax = Math.min(256 * 1024 ** 2, getHeapStatistics().heap_size_limit / 8);

/**
 * Checks that the in-memory timeline index returns the same first pages as SQL, for each viewer's home timeline, the next viewer's profile
 * and the public timeline.
 */
export async function compareMemory(
  { live, log, findings, report, signal, pauseIfDue }: Comparison,
  viewers: readonly Viewer[],
): Promise<void> {
  if (viewers.length === 0) return;
  const memory = await loadTimelineIndex(live, log, memoryBytesMax, { rowsOf: rowsFor(viewers) });
  let compared = 0;
  for (const [index, { id: viewer, handle }] of viewers.entries()) {
    signal.throwIfAborted();
    await pauseIfDue?.();
    const owner = viewers[(index + 1) % viewers.length]!.id;
    const [profile] = await readUserTimelines(live, log.id, viewer, [owner], wholeProfile, range);
    const pages = [
      ['home timeline', homePage(memory, viewer, wholeHome, range), await readHomeTimeline(live, log.id, viewer, range, wholeHome)],
      [`posts of ${owner}`, profilePage(memory, viewer, owner, wholeProfile, range), profile!],
      ['public timeline', publicPage(memory, viewer, range), await readPublicTimeline(live, log.id, viewer, range)],
    ] as const;
    for (const [timeline, fromMemory, read] of pages)
      if (fromMemory !== undefined && !isSame(fromMemory, read)) findings.addFault('entriesInMemory', `${timeline}, as ${handle} sees it`);
    compared += pages.filter(([, fromMemory]) => fromMemory !== undefined).length;
    report({ phase: 'timelines in memory', done: index + 1, total: viewers.length, unit: 'users' });
  }
  findings.markChecked('home timelines', { 'pages from memory': compared });
}

/** Loads only the rows that these viewers' pages need, so that memory use does not grow with the site. */
function rowsFor(viewers: readonly Viewer[]): TableSource {
  const ids = `'{${viewers.map(({ id }) => id).join()}}'::uuid[]`;
  const owners = `select unnest(${ids}) union select followee from ${schema}.follows where follower = any(${ids})`;
  const shown = `${owners}
    union select author_id from ${schema}.posts where in_channel and not history and channel_id in (${owners})
    union select author_id from ${schema}.reposts join ${schema}.posts on posts.id = post_id where user_id in (${owners})
    union (select author_id from ${schema}.posts where not unlisted and not history order by place desc limit ${entriesPerOwnerMax + 1})`;
  const conditions = {
    absences: `user_id in (${shown})`,
    limitations: `user_id in (${shown})`,
    locks: 'false',
    blocks: `blocker = any(${ids}) or blocked = any(${ids})`,
    channel_managers: `user_id = any(${ids})`,
    domain_blocks: `user_id = any(${ids})`,
    mutes: `muter = any(${ids})`,
    followed_tags: `user_id = any(${ids})`,
    follows: `follower = any(${ids})`,
    follow_options: `follower = any(${ids})`,
    posts: `coalesce(channel_id, author_id) in (${owners})`,
    reposts: `user_id in (${owners})`,
  };
  // Materialized, because a cursor's fast-start plan might otherwise scan all owners for each post.
  return (table) => `(with kept as materialized (select * from ${schema}.${table} where ${conditions[table]}) select * from kept) ${table}`;
}

function isSame({ entries, hasNextPage }: IndexedPage, { rows, ...read }: Page<PostRow>): boolean {
  const places = rows.map((row) => positionParameter(row.entry?.position ?? row.position));
  return hasNextPage === read.hasNextPage && entries.map(({ position }) => positionParameter(position)).join() === places.join();
}
