import type { LogId, UserId } from '../../../events/ids.ts';
import type { TimelineIndex } from '../../../network/timelines/memory/timeline-index.ts';
import { limits } from '../../../limits.ts';
import { readHomeTimeline } from '../../../network/timelines/home.ts';
import { readPublicTimeline, readUserTimelines } from '../../../network/timelines/queries.ts';
import { placeText } from '../../../events/position.ts';
import type { Page } from '../../../projections/pages.ts';
import type { PostRow } from '../../../network/read-model.ts';
import type { Comparing } from '../compare-rows.ts';
import type { IndexedPage } from '../../../network/timelines/pages.ts';
import { homeIn, profileIn, publicIn } from '../../../network/timelines/pages.ts';

const range = { take: 'first', count: limits.pageSizeMax } as const;
const wholeProfile = { replies: true, reposts: true };

interface Memory extends Comparing {
  readonly logId: LogId;
  /** As a gateway has it. */
  readonly memory: TimelineIndex;
}

/** Looks whether the memory of gateways gives the same first pages as their queries: each viewer's home, the profile of the next one, and the public timeline. */
export async function compareMemory(
  { session, model, findings, report, signal, logId, memory }: Memory,
  viewers: readonly UserId[],
): Promise<void> {
  for (const [index, viewer] of viewers.entries()) {
    signal.throwIfAborted();
    const owner = viewers[(index + 1) % viewers.length]!;
    const [profile] = await readUserTimelines(session, logId, viewer, [owner], wholeProfile, range);
    const pages = [
      ['home timeline', homeIn(memory, viewer, true, range), await readHomeTimeline(session, logId, viewer, range)],
      [`posts of ${owner}`, profileIn(memory, viewer, owner, wholeProfile, range), profile!],
      ['public timeline', publicIn(memory, viewer, range), await readPublicTimeline(session, logId, viewer, range)],
    ] as const;
    for (const [what, remembered, read] of pages)
      if (remembered !== undefined && !isSame(remembered, read))
        findings.found('entriesInMemory', `${what}, as ${model.users.get(viewer)!.handle} sees it`);
    report({ phase: 'timelines in memory', done: index + 1, total: viewers.length, unit: 'users' });
  }
}

function isSame({ entries, hasNextPage }: IndexedPage, { rows, ...read }: Page<PostRow>): boolean {
  const places = rows.map((row) => placeText(row.entry?.position ?? row.position));
  return hasNextPage === read.hasNextPage && entries.map(({ position }) => placeText(position)).join() === places.join();
}
