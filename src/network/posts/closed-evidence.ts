import { userIdOf } from '../../events/ids.ts';
import type { Handle } from '../../events/ids.ts';
import { entitiesOf } from '../../words/entities.ts';
import type { Context } from '../context.ts';
import { readVersions } from '../edits/versions.ts';
import { findEvidence } from '../moderation/evidence.ts';
import type { Evidence } from '../moderation/evidence.ts';
import { readOpenReports } from '../moderation/cases.ts';
import type { PostId } from './events.ts';

// Moderators read a closed post only when somebody for whom it was meant shows it to them.

/** Also when it is deleted or edited, or a block hides it: none of that shall save it from a report. */
export async function wasMeantFor(
  { postId, closed, authorId, inReplyTo, text }: Evidence,
  { services, loaders, viewerId }: Context,
): Promise<boolean> {
  if (!closed) return true;
  const named = [{ text }, ...(await readVersions(services, postId))].flatMap((version) => entitiesOf(version.text).handles);
  if (named.some((handle) => userIdOf(handle as Handle, services.namespace) === viewerId)) return true;
  if (inReplyTo && (await findEvidence(services, inReplyTo))?.authorId === viewerId) return true;
  return (await loaders.relations.load(authorId)).follows;
}

export async function isClosedToModerator(postId: PostId, context: Context): Promise<boolean> {
  const post = await findEvidence(context.services, postId);
  if (post === undefined || (await wasMeantFor(post, context))) return false;
  return (await readOpenReports(context.services.database, { userId: post.authorId, postId }, 1)).length === 0;
}
