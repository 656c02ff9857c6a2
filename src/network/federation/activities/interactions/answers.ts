import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Interacted } from '../../../content/interaction-policies/queries.ts';
import { approveInteraction } from '../../../content/interaction-policies/service.ts';
import { undoRepost, unlikePost } from '../../../content/reactions/service.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { shortHash } from '../../stores/actors/commands.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { isAbout } from '../../delivery/ledger/queries.ts';
import { findObject } from '../../stores/objects/queries.ts';
import { documentOf, hasType, haveSameOrigin, uriOf } from '../../protocol/document.ts';
import { activityUri } from '../../protocol/local-uris.ts';
import { findFederatedUserByUri } from '../../server/local-users.ts';
import { contextFor, remoteContext, type FederatingServices } from '../../server/services.ts';

type Answered = Interacted | (Omit<Interacted, 'interaction'> & { readonly interaction: 'like' });

/** Handles a remote author's Accept or Reject of a reply, a repost or a like. */
export const handleInteractionAnswer: ActivityHandler = async ({ services, activity, known }) => {
  // The object is the interaction itself, or a request that names it.
  const request = documentOf(activity['object']);
  const uri = uriOf(request?.['instrument'] ?? activity['object']);
  if (!known || uri === undefined || hasType(request, 'Follow', 'QuoteRequest')) return false;
  const targetUri = uriOf(activity['target'] ?? request?.['object']);
  const answered = await (uri.includes('/activities/') ? findReaction(services, known, uri, targetUri) : findReply(services, known, uri));
  if (answered === undefined) return false;

  const { postId, userId } = answered;
  if (hasType(activity, 'Accept')) {
    const approvalUri = uriOf(activity['result'] ?? activity['id']);
    if (answered.interaction !== 'like' && approvalUri && haveSameOrigin(approvalUri, known.uri))
      await approveInteraction(remoteContext(services, known), answered, approvalUri);
  } else if (answered.interaction === 'reply') await sendCommand(remoteContext(services, known), { type: 'DetachReply', postId }, null);
  else await (answered.interaction === 'like' ? unlikePost : undoRepost)(contextFor(services, userId), { id: postId });
  return true;
};

async function findReply(services: FederatingServices, approver: RemoteActor, uri: string): Promise<Answered | undefined> {
  const found = await findObject(services, uri);
  const text = `select from ${live}.posts where id = $1 and parent_author_id = $2`;
  const isReply = found && (await services.database.query({ text, values: [found.id, approver.userId] })).length > 0;
  return isReply ? { interaction: 'reply', postId: found.id, userId: found.authorId } : undefined;
}

/** Finds a local user's repost or like of one of the approver's posts by the id of its activity. */
async function findReaction(
  services: FederatingServices,
  approver: RemoteActor,
  uri: string,
  targetUri: string | undefined,
): Promise<Answered | undefined> {
  const actorUri = uri.slice(0, uri.indexOf('/activities/'));
  const [user, target] = await Promise.all([
    findFederatedUserByUri(services, actorUri),
    targetUri ? findObject(services, targetUri) : undefined,
  ]);
  if (user === undefined) return undefined;
  if (
    target?.authorId === approver.userId &&
    (await isAbout(services.database, { actorUri, uri }, { userId: user.id, kind: 'Like', target: target.id }))
  )
    return { interaction: 'like', postId: target.id, userId: user.id };
  const reposts = await findReposts(services, user.id, approver.userId, target?.id);
  const repost = reposts.find(({ postId, place }) => uri === activityUri(actorUri, shortHash(`${postId} ${place}`)));
  return repost && { interaction: 'repost', postId: repost.postId, userId: user.id };
}

/** Older releases of GoToSocial do not name the post, so the user's latest reposts of that author are searched. */
function findReposts({ database }: FederatingServices, userId: UserId, authorId: UserId, postId: PostId | undefined) {
  const text = `select post_id as "postId", reposts.place from ${live}.reposts join ${live}.remote_objects on remote_objects.id = post_id
    where user_id = $1 and remote_objects.author_id = $2 and (post_id = $3) is not false order by reposts.place desc limit ${limits.pageSizeMax}`;
  return database.query<{ postId: PostId; place: string }>({ text, values: [userId, authorId, postId ?? null] });
}
