import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { findRemoteObjects } from '../../stores/objects/queries.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';
import { coveredFrom, type Cutoffs } from '../../protocol/vocabulary/cutoffs.ts';
import { purgeOutdatedCopy } from './removed-copies.ts';

// The audience of a remote post never changes here, but some servers let its author narrow it. The copy then ends as if it had expired, and the new
// version is stored as a post or a message of its own. `context` is that of the author.

/** Returns the note with the audience that its author's cutoffs leave it, or undefined if they hide it. A direct message is always delivered. */
export function applyCutoffs(note: Note, cutoffs: Cutoffs | null, now: number): Note | undefined {
  if (cutoffs === null || note.audience === 'direct') return note;
  const covers = (cutoff: number | null): boolean => coveredFrom(cutoff, note.details.remote.publishedAt!) <= now;
  if (covers(cutoffs.hidden)) return undefined;
  return covers(cutoffs.followersOnly) ? { ...note, audience: 'followers' } : note;
}

/** Ends the post if `note` is a version of it for fewer readers, and not an older one. Returns whether it did. */
export async function endIfNarrowed(context: Context, post: PostRow, { audience, details }: Note): Promise<boolean> {
  const isNarrower = audience === 'direct' || (audience === 'followers' && !post.restrictedTo);
  if (!isNarrower || (details.remote.updatedAt ?? 0) < (post.remote?.updatedAt ?? 0)) return false;
  const reply = await sendCommand(context, { type: 'ExpirePost', postId: post.id }, null);
  await waitForLogTail(context.services);
  return reply.accepted;
}

/** Ends the post that a direct message used to be. A version without any addressing says nothing about its audience. */
export async function endFormerPost(context: Context, note: Note): Promise<void> {
  if (note.addressees.length === 0) return;
  await waitForLogTail(context.services);
  await purgeOutdatedCopy(context, note.details.remote.uri, note);
  for (const { id, isMessage } of await findOwnCopies(context, note)) {
    const post = isMessage ? null : await context.loaders.posts.load(id);
    if (post) await endIfNarrowed(context, post, note);
  }
}

/** A late copy of the earlier version must then not bring the post back. */
export async function hasBecomeMessage(context: Context, note: Note): Promise<boolean> {
  return (await findOwnCopies(context, note)).some(({ isMessage }) => isMessage);
}

async function findOwnCopies({ services, viewerId }: Context, { details }: Note) {
  return (await findRemoteObjects(services.database, details.remote.uri)).filter(({ authorId }) => authorId === viewerId);
}
