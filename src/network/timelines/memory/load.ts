import type { LogId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import { timelineStateIn } from '../timeline-state.ts';
import type { TimelineEntry, TimelineState } from '../timeline-state.ts';
import { positionOrNull } from '../../../events/position.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { PostEntry } from '../pushes/entries/post-entry.ts';
import { entriesPerOwnerMax } from './entry-lists.ts';
import { TimelineIndex } from './timeline-index.ts';

export interface LoadedIndex {
  readonly index: TimelineIndex;
  /** Everything up to there is in it; null before the first event. */
  readonly position: Position | null;
  /** Changes when other rows take the place of those that were read. */
  readonly generation: string | undefined;
}

/** Makes an index of the tables. `session`: a transaction that sees one state. */
export async function loadTimelineIndex(session: Session, log: { id: LogId; namespace: string }, bytesMax: number): Promise<LoadedIndex> {
  const state = await timelineStateIn(session, log.id);
  const { checkpoint } = state;
  const position = positionOrNull(log.id, checkpoint?.place ?? null);
  const index = new TimelineIndex(log.namespace, position);
  await loadRelations(index, state);
  await loadEntries(index, state, bytesMax);
  return { index, position, generation: checkpoint?.generation };
}

async function loadRelations({ relations }: TimelineIndex, state: TimelineState): Promise<void> {
  for await (const rows of state.absences()) for (const row of rows) relations.addAbsence(row.user_id, row.state);
  for await (const rows of state.blocks()) for (const row of rows) relations.addBlock(row.blocker, row.blocked);
  for await (const rows of state.mutes()) for (const row of rows) relations.addMute(row.muter, row.muted);
  for await (const rows of state.follows()) {
    for (const { follower, followees } of rows) relations.addFollowees(follower, followees);
  }
}

/** The newest that there is room for. It reads one entry more of each user than it keeps. That shows who has older ones. */
async function loadEntries(index: TimelineIndex, state: TimelineState, bytesMax: number): Promise<void> {
  // Who follows whom may take all the room.
  if (index.relations.bytes >= bytesMax) index.entries.lackAll();
  else
    for await (const rows of state.entries(entriesPerOwnerMax + 1)) {
      for (const row of rows) index.add(entryOf(index, row));
      index.shrinkTo(bytesMax);
    }
  for await (const rows of state.publicEntries(entriesPerOwnerMax + 1)) for (const row of rows) index.addPublic(entryOf(index, row));
}

function entryOf(index: TimelineIndex, { row, repostedAt }: TimelineEntry): PostEntry {
  const { position, repostedBy } = row.entry ?? { position: row.position, repostedBy: null };
  const repost = repostedBy === null ? null : { by: repostedBy, at: repostedAt! };
  return new PostEntry(row.id, repostedBy ?? row.author.id, position, { repost, row: index.withSharedAuthor(row) });
}
