import { loadTimelineIndex } from '../../network/timelines/memory/load.ts';
import type { IndexedPage } from '../../network/timelines/pages.ts';
import { limits } from '../../limits.ts';
import { readHomeTimeline } from '../../network/timelines/home.ts';
import { readPublicTimeline, readUserTimelines } from '../../network/timelines/queries.ts';
import { placeText } from '../../events/position.ts';
import type { Page } from '../../projections/pages.ts';
import type { PostRow } from '../../network/rows.ts';
import type { Comparing } from './compare-tables.ts';
import type { Viewer } from './sample.ts';
import { homeIn, profileIn, publicIn } from '../../network/timelines/pages.ts';

const range = { take: 'first', count: limits.pageSizeMax } as const;
const wholeProfile = { replies: true, reposts: true };

/** Room for timelines in memory, as a gateway has it if nothing else is set. */
const memoryBytesMax = 256 * 1024 ** 2;

/** Looks whether the memory of gateways gives the same first pages as their queries: each viewer's home, the profile of the next one, and the public timeline. */
export async function compareMemory({ live, log, findings, report, signal }: Comparing, viewers: readonly Viewer[]): Promise<void> {
  const memory = await loadTimelineIndex(live, log, memoryBytesMax);
  let compared = 0;
  for (const [index, { id: viewer, handle }] of viewers.entries()) {
    signal.throwIfAborted();
    const owner = viewers[(index + 1) % viewers.length]!.id;
    const [profile] = await readUserTimelines(live, log.id, viewer, [owner], wholeProfile, range);
    const pages = [
      ['home timeline', homeIn(memory, viewer, true, range), await readHomeTimeline(live, log.id, viewer, range)],
      [`posts of ${owner}`, profileIn(memory, viewer, owner, wholeProfile, range), profile!],
      ['public timeline', publicIn(memory, viewer, range), await readPublicTimeline(live, log.id, viewer, range)],
    ] as const;
    for (const [what, remembered, read] of pages)
      if (remembered !== undefined && !isSame(remembered, read)) findings.found('entriesInMemory', `${what}, as ${handle} sees it`);
    compared += pages.filter(([, remembered]) => remembered !== undefined).length;
    report({ phase: 'timelines in memory', done: index + 1, total: viewers.length, unit: 'users' });
  }
  findings.looked('home timelines', { 'pages from memory': compared });
}

function isSame({ entries, hasNextPage }: IndexedPage, { rows, ...read }: Page<PostRow>): boolean {
  const places = rows.map((row) => placeText(row.entry?.position ?? row.position));
  return hasNextPage === read.hasNextPage && entries.map(({ position }) => placeText(position)).join() === places.join();
}
