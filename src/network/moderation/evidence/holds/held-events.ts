import type { RecordedCommit } from '../../../../events/event-log.ts';
import type { DomainEvent } from '../../../../events/event-types.ts';
import { isPublicOrUnlisted, type PostDetails } from '../../../content/posts/details.ts';
import { profileParts } from '../../../identity/accounts/events.ts';
import type { VersionRange } from '../../reports/events.ts';
import type { Hold } from './hold.ts';

// This file selects the events that `../evidence` shows to moderators. Before anything is erased, `compareLiveData` checks that they agree.

export interface ReportedVersions {
  /** The report's commit. */
  readonly commit: number;
  readonly versions: VersionRange | undefined;
}

/** A hold whose evidence has not been located yet. */
export interface Claim {
  readonly hold: Hold;
  /** The commit of the report or decision. */
  readonly commit: number;
  /** All reports of the case. It is empty if a moderator acted without a report. */
  readonly reports: readonly ReportedVersions[];
}

interface Location {
  readonly commit: number;
  readonly index: number;
}

export interface HeldEvent extends Location {
  readonly hold: Hold;
  /** Absent if the whole event is held. */
  readonly field?: string;
}

interface Post {
  /** Oldest first. A direct message has one version. */
  readonly versions: (Location & { readonly details?: PostDetails | undefined })[];
  readonly previews: (Location & { readonly version: number })[];
  deletedIn?: number;
}

type ProfileChange = Location & { readonly field: string };

/** Finds the evidence for the claims against one user, in that user's stream. */
export async function findHeldEvents(
  stream: AsyncIterable<readonly RecordedCommit[]>,
  claims: readonly Claim[],
  signal: AbortSignal,
): Promise<HeldEvent[]> {
  const posts = new Map(claims.map(({ hold }): [string | undefined, Post] => [hold.postId, { versions: [], previews: [] }]));
  const profile: ProfileChange[] = [];

  function collect(event: DomainEvent, at: Location): void {
    if (event.type === 'PostCreated' || event.type === 'PostEdited')
      posts.get(event.postId)?.versions.push({ ...at, details: event.details });
    if (event.type === 'LinkPreviewAttached') posts.get(event.postId)?.previews.push({ ...at, version: event.version });
    if (event.type === 'MessageSent') posts.get(event.messageId)?.versions.push(at);
    const deleted = (event.type === 'PostDeleted' || event.type === 'PostPurged') && posts.get(event.postId);
    if (deleted) deleted.deletedIn = at.commit;
    if (event.type === 'PostRestored') delete posts.get(event.postId)?.deletedIn;
    if (event.type === 'UserRegistered') profile.push({ ...at, field: 'name' });
    if (event.type === 'ProfileChanged') for (const field of profileParts) if (event[field] !== undefined) profile.push({ ...at, field });
  }

  for await (const batch of stream) {
    signal.throwIfAborted();
    for (const { commit, events } of batch) for (const [index, event] of events.entries()) collect(event, { commit, index });
  }
  return claims.flatMap((claim) =>
    claim.hold.postId === undefined ? heldProfile(profile, claim) : heldVersions(posts.get(claim.hold.postId)!, claim),
  );
}

function heldProfile(changes: readonly ProfileChange[], { hold, commit }: Claim): HeldEvent[] {
  return profileParts.flatMap((field) => {
    const last = changes.findLast((change) => change.field === field && change.commit < commit);
    return last ? { ...last, hold } : [];
  });
}

function heldVersions(post: Post, claim: Claim): HeldEvent[] {
  const range = visibleRange(post, claim);
  if (range === undefined) return [];
  // An edit repeats neither the quoted post nor an unchanged poll, so these are shown from an earlier version.
  const pollVersion = post.versions.findLastIndex(({ details }, number) => number <= range.first && details?.poll);
  return post.versions
    .filter(({ details }, number) => (number >= range.first && number <= range.last) || number === pollVersion || details?.quote)
    .concat(post.previews.filter(({ version }) => version >= range.first && version <= range.last))
    .map(({ commit, index }) => ({ commit, index, hold: claim.hold }));
}

function visibleRange({ versions, deletedIn = Infinity }: Post, { commit, reports }: Claim): VersionRange | undefined {
  const versionAt = (before: number) => versions.findLastIndex((version) => version.commit < before);
  if (reports.length > 0)
    return reports
      .map((report) => ({
        first: report.versions?.first ?? 0,
        last: Math.min(versionAt(report.commit), report.versions?.last ?? Infinity),
      }))
      .reduce((a, b) => ({ first: Math.min(a.first, b.first), last: Math.max(a.last, b.last) }));
  if (deletedIn < commit) return undefined;
  const last = versionAt(commit);
  return { first: isPublicOrUnlisted(versions[0]?.details) ? 0 : last, last };
}
