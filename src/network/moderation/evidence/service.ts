import { readVersions, toPostVersion, withPolls, type PostVersion } from '../../content/edits/versions.ts';
import type { Context } from '../../model/context.ts';
import type { Case } from '../decisions/case.ts';
import { changesProfile, type AnyMeasure } from '../decisions/events.ts';
import { cutoffAt, findEvidence, isErasedVersion, isPubliclyReadable, type Evidence } from './posts.ts';
import { findReportCutoff } from './report-cutoff.ts';
import { isAppealable, type RecordEntry } from '../record/entry.ts';
import { readDecidedProfiles, type ReportedProfile } from './profiles.ts';
import { readEventAt, type EvidenceServices } from '../../model/read-event.ts';

// Moderators may read the version of a post that was reported, or that action was taken against. Beyond that, their role gives them no access to
// restricted or deleted text.

/** The parts of a record entry that determine which version of its post may be shown. */
interface RecordedAction extends Case {
  /** The entry's log position. */
  readonly id: string;
  readonly userDeleted: boolean;
  readonly measures: readonly AnyMeasure[];
}

/** The post or message of a case, or undefined if the viewer may not read it. */
export async function findCaseEvidence(context: Context, { userId, postId }: Case): Promise<Evidence | undefined> {
  if (postId === null) return undefined;
  const reported = await findReportCutoff(context.services.database, { userId, postId }, null);
  const post = await findEvidence(context.services, postId, reported);
  if (post?.authorId !== userId) return undefined;
  if (isPubliclyReadable(post)) return { ...post, cutoff: { ...post.cutoff, history: null } };
  return reported || (await isReadableNow(post, context)) ? post : undefined;
}

/** The post or message of an entry in the moderation record, or undefined if the viewer may not read it. */
export async function findRecordEvidence(context: Context, entry: RecordedAction): Promise<Evidence | undefined> {
  const post = await findActionEvidence(context.services, entry, (found) => isReadableNow(found, context));
  if (!post?.deleted) return post;
  // The URL of a removed image would let its author keep sharing it.
  if (entry.userId === context.viewerId) return { ...post, pictures: [] };
  // Making a removal final must not show staff a private post, or a version of it, that they could not read before.
  const endsRemoval = post.isPrivate && (await readEventAt(context.services, entry.id))?.type === 'PostPurged';
  return endsRemoval ? undefined : post;
}

/** The versions of the profile that a decision was about. Its owner is not shown them, for the same reason. */
export async function listRecordProfiles({ services, viewerId }: Context, entry: RecordEntry): Promise<ReportedProfile[]> {
  const mayHaveAny = entry.kind === 'DECISION' && (entry.postId === null || changesProfile(entry.measures));
  const isHeld = entry.appeal === 'OPEN' || isAppealable(entry, services.clock.now());
  return mayHaveAny && isHeld && entry.userId !== viewerId && !entry.concernsViewer
    ? readDecidedProfiles(services, entry, services.clock.now())
    : [];
}

/** Without `isReadable`, this returns only what the entry itself gives access to. */
export async function findActionEvidence(
  services: EvidenceServices,
  entry: RecordedAction,
  isReadable?: (post: Evidence) => Promise<boolean>,
): Promise<Evidence | undefined> {
  const { id: place, postId, userDeleted, measures } = entry;
  if (postId === null || userDeleted) return undefined;
  const reported = await findReportCutoff(services.database, entry, place);
  const post = await findEvidence(services, postId, reported ?? cutoffAt(place));
  if (post === undefined || reported) return post;
  // A decision that merely names a deleted post must not bring its text back.
  const existedAtDecision = !post.deletedPlace || BigInt(post.deletedPlace) >= BigInt(place);
  return (measures.length > 0 && existedAtDecision) || (await isReadable?.(post)) ? post : undefined;
}

/** The versions of an edited post, newest first, without images. The edit history of a restricted post needs a report. */
export async function listEvidenceVersions(
  { services }: { readonly services: EvidenceServices },
  { postId, isPrivate, cutoff }: Evidence,
): Promise<PostVersion[]> {
  if (isPrivate && cutoff.firstVersion === undefined) return [];
  const versions = withPolls(await readVersions(services, postId, null, cutoff.history));
  return versions
    .slice(0, versions.length - (cutoff.firstVersion ?? 0))
    .filter((version) => !isErasedVersion(version))
    .map((version) => toPostVersion(version, {}));
}

/** Whether a decision would add a restricted post to the record that the viewer is not allowed to read. */
export async function isHiddenFromModerator(context: Context, subject: Case): Promise<boolean> {
  const post = subject.postId && (await findEvidence(context.services, subject.postId));
  return Boolean(post?.isPrivate) && (await findCaseEvidence(context, subject)) === undefined;
}

/** Blocking a moderator does not put public posts out of their reach. */
async function isReadableNow(post: Evidence, { loaders }: Context): Promise<boolean> {
  return isPubliclyReadable(post) || (!post.deleted && (await loaders.posts.load(post.postId)) !== null);
}
