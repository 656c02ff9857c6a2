import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import { readVersions } from '../../content/edits/versions.ts';
import type { DataJson } from '../../model/values/data.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isErasedImage, type Image } from '../../model/values/image.ts';
import { findPreviewOfVersion } from '../../content/link-previews/read.ts';
import type { LinkPreview } from '../../model/values/link-preview.ts';
import { isPublicOrUnlisted, type PostDetails, restrictionOf, withPrivateAudience } from '../../content/posts/details.ts';
import { isErasedPost } from '../../content/posts/redaction.ts';
import { postTime, type PostId } from '../../model/values/post-id.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { isHeldPost } from '../../visibility/holds-sql.ts';
import type { PostChannel } from '../../model/values/channel.ts';
import type { RestrictedAudience } from '../../model/values/audience.ts';
import { readEventAt, type EvidenceServices } from '../../model/read-event.ts';

// Evidence is read from the event log, so editing or deleting a post cannot destroy it. Erasure can, once no hold applies.

/** Log positions from which edits are ignored. Null includes all edits. */
export interface Cutoff {
  /** The cutoff for the version that is shown. */
  readonly shown: string | null;
  /** The cutoff for the list of versions. */
  readonly history: string | null;
  /** For a reported post: the number of the earliest version that a reporter could read. */
  readonly firstVersion?: number;
}

export const cutoffAt = (place: string | null): Cutoff => ({ shown: place, history: place });

export interface Evidence {
  /** The log position at which the post was created. */
  readonly place: string;
  /** The log position at which the post was deleted. */
  readonly deletedPlace?: string | null;
  readonly cutoff: Cutoff;
  readonly quotedId?: PostId | undefined;
  readonly postId: PostId;
  readonly authorId: UserId;
  readonly handle: Handle;
  readonly deleted: boolean;
  readonly erased: boolean;
  readonly isPrivate?: boolean;
  readonly restrictedTo?: RestrictedAudience | undefined;
  readonly channel?: PostChannel | undefined;
  readonly isMessage?: true;
  readonly createdAt: number;
  readonly text: string;
  readonly contentWarning: string | undefined;
  readonly data?: DataJson | undefined;
  readonly linkPreview?: Omit<LinkPreview, 'image'> | undefined;
  readonly pictures: readonly Image[];
  readonly inReplyTo: PostId | undefined;
}

const ancestorsMax = 3;

/** This checks no permissions: `service.ts` decides what moderators may read. */
export async function findEvidence(sources: EvidenceServices, id: PostId, cutoff: Cutoff = cutoffAt(null)): Promise<Evidence | undefined> {
  const [found] = await sources.database.query<
    Pick<Evidence, 'authorId' | 'handle' | 'deleted' | 'place' | 'deletedPlace'> & { isHeld: boolean; isNarrowed: boolean }
  >({
    name: 'evidence',
    text: `select entries.place, ended as "deletedPlace", owner_id as "authorId", handle, ended is not null or ${isDeleted('users.id')} as deleted,
        ${isHeldPost('entries.owner_id', '$1')} as "isHeld", exists (select from ${live}.narrowed_posts where post_id = $1) as "isNarrowed"
      from ${live}.entries join ${live}.users on users.id = owner_id where post_id = $1 and not reposted`,
    values: [id],
  });
  if (found === undefined) return findReportedMessage(sources, id);
  const event = await readEventAt(sources, found.place);
  if (event?.type !== 'PostCreated') return undefined;
  const { inReplyTo, time } = event;
  const details = found.isNarrowed ? withPrivateAudience(event.details ?? {}) : event.details;
  const edits = await readVersions(sources, id, null, cutoff.shown);
  const versions = edits.length > 0 ? edits : [{ ...details, text: event.text }];
  const shown = versions[0]!;
  const erased = isErasedVersion(shown);
  const text = erased ? '' : [shown.text, ...(versions.find(({ poll }) => poll)?.poll?.options ?? [])].join('\n○ ');
  const preview = erased ? undefined : await findPreviewOfVersion(sources, id, versions.length - 1);
  // The images of a deleted post are retained only while it is held.
  const pictures = found.deleted && !found.isHeld ? [] : (await collectImages(sources, id, versions, cutoff)).concat(preview?.image ?? []);
  return {
    ...found,
    postId: id,
    cutoff,
    erased,
    quotedId: details?.quote?.postId,
    isPrivate: !isPublicOrUnlisted(details),
    restrictedTo: restrictionOf(details),
    channel: details?.channel,
    createdAt: postTime(id, time, details?.migratedId),
    text,
    contentWarning: shown.contentWarning,
    data: shown.data,
    linkPreview: preview && { url: preview.url, title: preview.title, description: preview.description, siteName: preview.siteName },
    pictures,
    inReplyTo: inReplyTo?.postId,
  };
}

/** Includes images that edits added between the first and last report. `versions` holds the displayed version and its predecessors. */
async function collectImages(
  sources: EvidenceServices,
  id: PostId,
  versions: readonly PostDetails[],
  { shown, history }: Cutoff,
): Promise<Image[]> {
  const later = history === null || history === shown ? [] : (await readVersions(sources, id, null, history)).slice(0, -versions.length);
  const all = [versions[0]!, ...later].flatMap(({ media = [] }) => media);
  return all.filter((image, index) => !isErasedImage(image) && all.findIndex((other) => other.id === image.id) === index);
}

/** Finds a message only if it was reported, and reveals nothing else of its conversation. */
async function findReportedMessage(sources: EvidenceServices, id: PostId): Promise<Evidence | undefined> {
  const [found] = await sources.database.query<Pick<Evidence, 'authorId' | 'handle' | 'deleted'> & { place: string; isHeld: boolean }>({
    text: `select sent.place, sender as "authorId", handle, not exists (select from ${live}.messages where id = $1) as deleted,
        ${isHeldPost('sent.sender', '$1')} as "isHeld"
      from ${live}.sent_messages sent join ${live}.users on users.id = sender join ${live}.reports on (user_id, post_id) = (sender, sent.id)
      where sent.id = $1 limit 1`,
    values: [id],
  });
  const event = found && (await readEventAt(sources, found.place));
  if (found === undefined || event?.type !== 'MessageSent') return undefined;
  const { text, time: createdAt, media = [] } = event;
  const erased = isErasedContent(event);
  const pictures = erased || (found.deleted && !found.isHeld) ? [] : media;
  return {
    ...found,
    postId: id,
    cutoff: cutoffAt(null),
    erased,
    isMessage: true,
    isPrivate: true,
    createdAt,
    text,
    pictures,
    contentWarning: event.contentWarning,
    inReplyTo: undefined,
  };
}

/** The nearest ancestors, oldest first. The list stops at a deleted or restricted post, which nobody reported. */
export async function readAncestors(sources: EvidenceServices, post: Evidence, count = ancestorsMax): Promise<Evidence[]> {
  const parent = count > 0 && (await findRelated(sources, post, post.inReplyTo));
  return parent ? [...(await readAncestors(sources, parent, count - 1)), parent] : [];
}

/** The post that `post` quotes or replies to, as it was at the time. Deleted and restricted posts need a report of their own. */
export async function findRelated(sources: EvidenceServices, post: Evidence, id: PostId | undefined): Promise<Evidence | undefined> {
  const related = id && (await findEvidence(sources, id, { shown: post.cutoff.shown, history: null }));
  return related && isPubliclyReadable(related) ? related : undefined;
}

export const isPubliclyReadable = ({ deleted, isPrivate }: Evidence): boolean => !deleted && !isPrivate;

export const isErasedVersion = (version: PostDetails & { readonly text: string }): boolean =>
  isErasedPost({ text: version.text, details: version });

/** Whether the event is an erased message, or an erased version of a post. */
export function isErasedContent(event: DomainEvent): boolean {
  if (event.type === 'MessageSent') return isErasedVersion(event);
  return (event.type === 'PostCreated' || event.type === 'PostEdited') && isErasedPost(event);
}
