import type { UserId } from '../../../../events/ids.ts';
import type { HomeFilter } from '../home.ts';
import { filtersContent, isFiltered, matchesFilter, type PostFilter } from '../filters/filter.ts';
import type { ProfileFilter } from '../queries.ts';
import type { PageRange } from '../../../../projections/pages.ts';
import { showsByFollowedTag, showsInHome, showsOnProfile, type TimelineView } from '../rules.ts';
import type { Entry } from '../entry.ts';
import { publicOwner, type TimelineIndex } from './timeline-index.ts';
import { positionToNumber, entryPlace, type EntryLists, type EntryFilter } from './entry-lists.ts';
import type { AccountState } from '../../../visibility/accounts-policy.ts';
import { isListedFor } from '../../../visibility/policy.ts';
import type { CachedList } from '../../lists/cache.ts';
import { isChannelId } from '../../../model/values/channel.ts';

// Builds timeline pages from the index, by merging the newest entries of the timeline's owners and filtering them with ../rules.ts.
// A function returns undefined if the index lacks entries that the page may need. The caller then queries PostgreSQL.

/**
 * A filtered page has to decode every entry to test it, which is cheaper than a query only while matches are common. After this many other
 * entries, it leaves the page to PostgreSQL's indexes.
 */
export const filteredOutMax = 300;

export function homePage(index: TimelineIndex, viewer: UserId, filter: HomeFilter, range: IndexedRange): IndexedPage | undefined {
  const { own = true, channelReplies } = filter;
  const view = homeView(index, viewer, channelReplies);
  const shows = (entry: Entry) => hasActiveOwner(index, entry) && showsInHome(view, entry, authorState(index, entry));
  const isWanted = own ? shows : (entry: Entry) => shows(entry) && !(entry.row.channel && entry.row.author.id === viewer);
  const page = mergePage(index.entries, homeOwners(index, viewer, own), narrow(filter, isWanted), bound(filter, range));
  const tags = index.relations.tags.get(viewer);
  if (page === undefined || tags.size === 0) return page;
  const isAdded = (entry: Entry) =>
    showsByFollowedTag(view, entry, authorState(index, entry), tags) && !(view.owners.has(entry.ownerId) && shows(entry));
  // Followed tags reject most public posts anyway, so omitting replies is no reason to give up on them.
  return withPublicPosts(page, index, narrow(filter, isAdded), filtersContent(filter) ? bound(filter, range) : range);
}

const narrow = (filter: PostFilter, rule: EntryFilter): EntryFilter =>
  isFiltered(filter) ? (entry) => matchesFilter(filter, entry) && rule(entry) : rule;

const bound = (filter: PostFilter, range: IndexedRange): IndexedRange =>
  isFiltered(filter) ? { ...range, rejectedMax: filteredOutMax } : range;

function withPublicPosts(page: IndexedPage, index: TimelineIndex, shows: EntryFilter, range: IndexedRange): IndexedPage | undefined {
  // A full page cannot gain entries that are older than its last one.
  const before = page.hasNextPage ? page.entries.at(-1)?.position : undefined;
  const added = mergePage(index.publicEntries, Int32Array.of(publicOwner), shows, { ...range, ...(before && { before }) });
  if (added === undefined) return undefined;
  const entries = [...page.entries, ...added.entries].toSorted((a, b) => entryPlace(b) - entryPlace(a));
  return {
    entries: entries.slice(0, range.count),
    hasNextPage: page.hasNextPage || added.hasNextPage || entries.length > range.count,
    hasPreviousPage: page.hasPreviousPage || added.hasPreviousPage,
  };
}

/** Only members whom the viewer still follows count, as in `membersOf`. */
export function listPage(
  index: TimelineIndex,
  viewer: UserId,
  { members, replyPolicy }: CachedList,
  range: IndexedRange,
): IndexedPage | undefined {
  const home = homeView(index, viewer);
  const isMember = (user: UserId) => members.has(index.relations.numberOf(user)) && home.owners.has(user);
  const view: TimelineView = { ...home, owners: { has: isMember }, replyPolicy };
  const shows = (entry: Entry) => hasActiveOwner(index, entry) && showsInHome(view, entry, authorState(index, entry));
  const owners = homeOwners(index, viewer, true).filter((owner) => members.has(owner));
  return mergePage(index.entries, owners, shows, range);
}

export function profilePage(
  index: TimelineIndex,
  viewer: UserId | null,
  user: UserId,
  { replies, reposts, onlyMedia, tags, includesChannels }: ProfileFilter,
  range: IndexedRange,
): IndexedPage | undefined {
  // PostgreSQL has indexes for these filters, whereas memory would have to decode every post.
  if (onlyMedia || tags?.length) return undefined;
  if (includesChannels && index.channelAuthors.has(index.relations.numberOf(user))) return undefined;
  const view = index.relations.viewer(viewer);
  const isWanted = ({ row, repost }: Entry) =>
    repost === null ? replies === true || row.inReplyTo === null || (replies === 'to-self' && row.parentAuthorId === user) : reposts;
  const shows = (entry: Entry) => hasActiveOwner(index, entry) && isWanted(entry) && showsOnProfile(view, entry, authorState(index, entry));
  const page = mergePage(index.entries, Int32Array.of(index.relations.numberOf(user)), shows, range);
  const mayReachHistory =
    index.ownersWithHistory.has(user) && (range.after !== undefined || range.before !== undefined || !page?.hasNextPage);
  return mayReachHistory ? undefined : page;
}

export function publicPage(
  index: TimelineIndex,
  viewer: UserId | null,
  range: IndexedRange,
  filter: PostFilter = {},
): IndexedPage | undefined {
  const view = index.relations.viewer(viewer);
  const shows = (entry: Entry) => !entry.row.remote && isListedFor(view, entry, authorState(index, entry));
  return mergePage(index.publicEntries, Int32Array.of(publicOwner), narrow(filter, shows), bound(filter, range));
}

function homeView({ relations }: TimelineIndex, viewerId: UserId, channelReplies = false): TimelineView {
  const { followees, blocked, blockedBy, muted, blockedDomains } = relations.viewer(viewerId);
  return {
    viewerId,
    followees,
    blocked,
    blockedBy,
    muted,
    blockedDomains,
    channelReplies,
    hiddenRepostersAndChannels: relations.hiddenRepostersAndChannels.get(viewerId),
    owners: { has: (other) => other === viewerId || followees.has(other) },
  };
}

function homeOwners({ relations }: TimelineIndex, viewer: UserId, own: boolean): Int32Array {
  // Leaving out a hidden channel spares the merge all of its entries.
  const hidden = relations.hiddenRepostersAndChannels.get(viewer);
  const hiddenChannels = hidden.size === 0 ? undefined : new Set([...hidden].filter(isChannelId).map((id) => relations.numberOf(id)));
  const all = relations.followees(viewer);
  const followees = hiddenChannels?.size ? all.filter((owner) => !hiddenChannels.has(owner)) : all;
  if (!own) return followees;
  const owners = new Int32Array(followees.length + 1);
  owners.set(followees, 1);
  owners[0] = relations.numberOf(viewer);
  return owners;
}

function hasActiveOwner({ relations }: TimelineIndex, { ownerId }: Entry): boolean {
  return !relations.isInactive(ownerId);
}

function authorState({ relations }: TimelineIndex, { row }: Entry): AccountState {
  return relations.stateOf(row.author.id);
}

/** `entries` is ordered newest first. */
export interface IndexedPage {
  readonly entries: readonly Entry[];
  readonly hasNextPage: boolean;
  readonly hasPreviousPage: boolean;
}

interface IndexedRange extends Omit<PageRange, 'take'> {
  /** As in `mergeNewest`. */
  readonly rejectedMax?: number;
}

/** Finds the newest entries of one timeline in a range. */
export type PageFinder = (index: TimelineIndex, range: IndexedRange) => IndexedPage | undefined;

/**
 * The index is read newest first, so it serves the oldest entries of a range only if the whole range fits on the page. That is the usual case
 * when an app polls for new posts.
 */
export function findPage(index: TimelineIndex, find: PageFinder, range: PageRange): IndexedPage | undefined {
  const page = find(index, range);
  if (range.take === 'first') return page;
  const { before } = range;
  if (page === undefined || page.hasNextPage || before === undefined) return undefined;
  const older = find(index, { count: 1, after: { ...before, index: before.index + 1 } });
  return older && { entries: page.entries, hasNextPage: older.entries.length > 0, hasPreviousPage: false };
}

/** Merges the owners' entries. Undefined if the page would need evicted entries, or lies too far back. */
function mergePage(
  lists: EntryLists,
  owners: Int32Array,
  shows: EntryFilter,
  { count, after, before, rejectedMax }: IndexedRange,
): IndexedPage | undefined {
  const below = after === undefined ? Infinity : positionToNumber(after);
  const end = before === undefined ? -1 : positionToNumber(before);
  const entries = lists.mergeNewest(owners, shows, { below, end, count: count + 1, rejectedMax });
  if (entries === undefined) return undefined;
  const oldest = entries.length > count ? entryPlace(entries.at(-1)!) : end;
  if (lists.isIncompleteAfter(oldest, owners)) return undefined;
  const newer = after === undefined ? [] : lists.mergeNewest(owners, shows, { below: Infinity, end: below - 1, count: 1, rejectedMax });
  return newer && { entries: entries.slice(0, count), hasNextPage: entries.length > count, hasPreviousPage: newer.length > 0 };
}
