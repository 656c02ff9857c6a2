import type { EventLog } from '../../events/event-log.ts';
import type { Handle, UserId } from '../../events/ids.ts';
import { positionOf } from '../../events/position.ts';
import type { Session } from '../../projections/postgres/database.ts';
import { findReportedEdit } from '../edits/versions.ts';
import { live } from '../live-schema.ts';
import type { Picture } from '../media/picture.ts';
import { isOpen, timeOfPost } from '../posts/events.ts';
import type { PostId } from '../posts/events.ts';
import { isDeleted } from '../reports/queries.ts';

// What was reported comes from the log, so that deleting or changing it destroys nothing.

interface Sources {
  readonly database: Session;
  readonly evidenceLog: Pick<EventLog, 'id' | 'commitAt'>;
}

export interface Evidence {
  readonly postId: PostId;
  readonly authorId: UserId;
  readonly handle: Handle;
  readonly deleted: boolean;
  readonly closed?: boolean;
  readonly isMessage?: true;
  readonly createdAt: number;
  readonly text: string;
  readonly contentWarning: string | undefined;
  readonly pictures: readonly Picture[];
  readonly inReplyTo: PostId | undefined;
}

const postsAboveMax = 3;

export async function findEvidence(sources: Sources, id: PostId): Promise<Evidence | undefined> {
  const [found] = await sources.database.query<Pick<Evidence, 'authorId' | 'handle' | 'deleted'> & { place: string; reported: boolean }>({
    name: 'evidence',
    text: `select entries.place, owner_id as "authorId", handle, ended is not null or ${isDeleted('users.id')} as deleted,
        exists (select from ${live}.reports where user_id = owner_id and post_id = $1 and closed_at is null) as reported
      from ${live}.entries join ${live}.users on users.id = owner_id where post_id = $1 and not reposted`,
    values: [id],
  });
  if (found === undefined) return findReportedMessage(sources, id);
  const event = await eventAt(sources, found.place);
  if (event?.type !== 'PostCreated') return undefined;
  const { details, inReplyTo, time } = event;
  const shown = (await findReportedEdit(sources, id, found.authorId)) ?? { ...details, text: event.text };
  const text = [shown.text, ...(details?.poll?.options ?? [])].join('\n○ ');
  // The sweeper spares no others.
  const pictures = found.deleted && !found.reported ? [] : (shown.media ?? []);
  return {
    ...found,
    postId: id,
    closed: !isOpen(details),
    createdAt: timeOfPost(id, time),
    text,
    contentWarning: shown.contentWarning,
    pictures,
    inReplyTo: inReplyTo?.postId,
  };
}

/** Only one that was reported, and nothing of what stands around it. */
async function findReportedMessage(sources: Sources, id: PostId): Promise<Evidence | undefined> {
  const [found] = await sources.database.query<Pick<Evidence, 'authorId' | 'handle' | 'deleted'> & { place: string; waits: boolean }>({
    text: `select sent.place, sender as "authorId", handle, not exists (select from ${live}.messages where id = $1) as deleted, closed_at is null as waits
      from ${live}.sent_messages sent join ${live}.users on users.id = sender join ${live}.reports on (user_id, post_id) = (sender, sent.id)
      where sent.id = $1 order by waits desc limit 1`,
    values: [id],
  });
  const event = found && (await eventAt(sources, found.place));
  if (found === undefined || event?.type !== 'MessageSent') return undefined;
  const { text, time: createdAt, media = [] } = event;
  const pictures = found.deleted && !found.waits ? [] : media;
  return {
    ...found,
    postId: id,
    isMessage: true,
    closed: true,
    createdAt,
    text,
    pictures,
    contentWarning: event.contentWarning,
    inReplyTo: undefined,
  };
}

/** The nearest posts of the talk, the oldest first. One that is deleted or closed ends it: nobody reported that. */
export async function readAbove(sources: Sources, post: Evidence, count = postsAboveMax): Promise<Evidence[]> {
  const parent = count > 0 && post.inReplyTo && (await findEvidence(sources, post.inReplyTo));
  return !parent || parent.deleted || parent.closed ? [] : [...(await readAbove(sources, parent, count - 1)), parent];
}

/** Name and bio at a place of the log. */
export async function profileAt(sources: Sources, user: UserId, place: string): Promise<{ name: string; bio: string }> {
  const last = (field: string) =>
    `coalesce((select max(place) from ${live}.profile_changes where user_id = $1 and field = '${field}' and place < $2), users.place) as ${field}`;
  const [places] = await sources.database.query<{ name: string; bio: string }>({
    text: `select ${last('name')}, ${last('bio')} from ${live}.users where id = $1`,
    values: [user, place],
  });
  const [named, described] = await Promise.all([eventAt(sources, places!.name), eventAt(sources, places!.bio)]);
  return {
    name: named?.type === 'UserRegistered' || named?.type === 'ProfileChanged' ? (named.name ?? '') : '',
    bio: described?.type === 'ProfileChanged' ? (described.bio ?? '') : '',
  };
}

async function eventAt({ evidenceLog: log }: Sources, place: string) {
  const position = positionOf(log.id, place);
  const commit = await log.commitAt(position);
  return commit && { ...commit.events[position.index]!, time: commit.time };
}

/** What is signed for a link that shows a picture although its post or owner is gone. */
export const asEvidence = (pictureId: string): string => `${pictureId} as evidence`;
