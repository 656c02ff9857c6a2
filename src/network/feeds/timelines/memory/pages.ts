import type { UserId } from '../../../../events/ids.ts';
import type { ProfileFilter } from '../queries.ts';
import type { PageRange } from '../../../../projections/pages.ts';
import { hasFollowedTag, isInAudience, showsInHome, showsInPublic, showsOnProfile } from '../rules.ts';
import type { Entry } from '../entry.ts';
import type { TimelineView } from '../rules.ts';
import { everybody } from './timeline-index.ts';
import { placeOf, placeOfEntry } from './entry-lists.ts';
import type { EntryLists, Shows } from './entry-lists.ts';
import type { TimelineIndex } from './timeline-index.ts';

// The way of a page of a home, a profile or the public timeline:
//
// 1. Who: how the viewer stands to others (`viewOf`).
// 2. Which rows: the newest entries of some owners, merged (`homePage`, `profilePage`, `publicPage`).
// 3. Rules: nobody who is away, and only what the viewer may see, as with pushes.
// 4. Shape: edges that all viewers share, with the counts of now if they are asked for (`TimelinePages`).
//
// Where memory is behind or has dropped entries of the page, it gives undefined, and PostgreSQL answers.

/** `own`: with what the viewer wrote and reposted. */
export function homePage(index: TimelineIndex, viewer: UserId, own: boolean, range: IndexedRange): IndexedPage | undefined {
  const view = viewOf(index, viewer);
  const shows = (entry: Entry) => isThere(index, entry, view) && showsInHome(entry, view);
  const page = mergePage(index.entries, ownersOfHome(index, viewer, own), shows, range);
  const tags = index.relations.tags.get(viewer);
  if (page === undefined || tags.size === 0) return page;
  const isAdded = (entry: Entry) =>
    hasFollowedTag(entry, tags, view) && isThere(index, entry, signedOut) && !(view.owners.has(entry.ownerId) && shows(entry));
  return withPublicPosts(page, index, isAdded, range);
}

function withPublicPosts(page: IndexedPage, index: TimelineIndex, shows: Shows, range: IndexedRange): IndexedPage | undefined {
  // What is older than a full page cannot come into it.
  const before = page.hasNextPage ? page.entries.at(-1)?.position : undefined;
  const added = mergePage(index.publicEntries, Int32Array.of(everybody), shows, { ...range, ...(before && { before }) });
  if (added === undefined) return undefined;
  const entries = [...page.entries, ...added.entries].toSorted((a, b) => placeOfEntry(b) - placeOfEntry(a));
  return {
    entries: entries.slice(0, range.count),
    hasNextPage: page.hasNextPage || added.hasNextPage || entries.length > range.count,
    hasPreviousPage: page.hasPreviousPage || added.hasPreviousPage,
  };
}

export function profilePage(
  index: TimelineIndex,
  viewer: UserId | null,
  user: UserId,
  { replies, reposts }: ProfileFilter,
  range: IndexedRange,
): IndexedPage | undefined {
  const view = viewOf(index, viewer);
  const isWanted = ({ row, repost }: Entry) =>
    repost === null ? replies === true || row.inReplyTo === null || (replies === 'to-self' && row.parentAuthorId === user) : reposts;
  const shows = (entry: Entry) =>
    isThere(index, entry, view) &&
    isWanted(entry) &&
    isInAudience(entry, viewer, view.owners) &&
    showsOnProfile([user, entry.row.author.id], view);
  const page = mergePage(index.entries, Int32Array.of(index.relations.numberOf(user)), shows, range);
  const mayReachHistory =
    index.authorsWithHistory.has(user) && (range.after !== undefined || range.before !== undefined || !page?.hasNextPage);
  return mayReachHistory ? undefined : page;
}

export function publicPage(index: TimelineIndex, viewer: UserId | null, range: IndexedRange): IndexedPage | undefined {
  const view = viewOf(index, viewer);
  const shows = (entry: Entry) => isThere(index, entry, signedOut) && showsInPublic(entry, null, view);
  return mergePage(index.publicEntries, Int32Array.of(everybody), shows, range);
}

const nobody: ReadonlySet<never> = new Set();
const signedOut: TimelineView = { viewerId: null, owners: nobody, blocked: nobody, blockedBy: nobody, muted: nobody };

function viewOf({ relations }: TimelineIndex, viewerId: UserId | null): TimelineView {
  if (viewerId === null) return signedOut;
  return {
    viewerId,
    owners: { has: (other) => other === viewerId || relations.follows(viewerId, other) },
    blocked: relations.blocked.get(viewerId),
    blockedBy: relations.blockedBy.get(viewerId),
    muted: relations.muted.get(viewerId),
  };
}

function ownersOfHome({ relations }: TimelineIndex, viewer: UserId, own: boolean): Int32Array {
  const followees = relations.followees(viewer);
  if (!own) return followees;
  const owners = new Int32Array(followees.length + 1);
  owners.set(followees, 1);
  owners[0] = relations.numberOf(viewer);
  return owners;
}

/** A limited account is there for its followers alone, and in no public list. */
function isThere({ relations }: TimelineIndex, { ownerId, row }: Entry, { owners }: TimelineView): boolean {
  if (relations.limited.size > 0 && relations.limited.has(row.author.id) && !owners.has(row.author.id)) return false;
  return !relations.isInactive(ownerId) && !relations.isInactive(row.author.id);
}

/** Entries of a page, the newest first. */
export interface IndexedPage {
  readonly entries: readonly Entry[];
  readonly hasNextPage: boolean;
  readonly hasPreviousPage: boolean;
}

type IndexedRange = Omit<PageRange, 'take'>;

/** What some owners have, as one timeline. Undefined if dropped entries would be part of it, or if it lies too far back. */
function mergePage(lists: EntryLists, owners: Int32Array, shows: Shows, { count, after, before }: IndexedRange): IndexedPage | undefined {
  const below = after === undefined ? Infinity : placeOf(after);
  const end = before === undefined ? -1 : placeOf(before);
  const entries = lists.newestOf(owners, shows, { below, end, count: count + 1 });
  if (entries === undefined) return undefined;
  const oldest = entries.length > count ? placeOfEntry(entries.at(-1)!) : end;
  if (lists.lacksAnyAfter(oldest, owners)) return undefined;
  return {
    entries: entries.slice(0, count),
    hasNextPage: entries.length > count,
    hasPreviousPage: after !== undefined && lists.newestOf(owners, shows, { below: Infinity, end: below - 1, count: 1 })?.length === 1,
  };
}
