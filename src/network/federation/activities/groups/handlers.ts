import { removeCommunityPost } from '../../../content/remote-community-posts/queries.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { refreshActor } from '../../stores/actors/resolve.ts';
import { fetchProfile } from '../fetches/backfill.ts';
import { restorePost } from '../fetches/restore.ts';
import { retractAll } from '../../delivery/ledger/queries.ts';
import { findObject } from '../../stores/objects/queries.ts';
import { hasLocalFollower } from '../posts/relevance.ts';
import { documentOf, hasType, uriOf } from '../../protocol/document.ts';
import { announce } from '../interactions/likes-and-reposts.ts';
import { remoteContext } from '../../server/services.ts';

/** A Block with a `target` bans someone from a community or a site. Neither it nor its Undo says anything about the moderator's own blocks. */
export const handleBan: ActivityHandler = async ({ activity, actorUri }) => {
  const block = hasType(activity, 'Undo') ? documentOf(activity['object']) : activity;
  const target = uriOf(block?.['target']);
  return hasType(block, 'Block') && target !== undefined && target !== actorUri;
};

/**
 * A group announces what its moderators do. That changes only what the group itself has said: its reposts, its profile and its featured posts.
 * Anything about a post is left to the post's own server.
 */
export const handleGroupAnnounce: ActivityHandler = async ({ services, activity, known: group, commandId }) => {
  const inner = documentOf(activity['object']);
  const uri = uriOf(inner?.['object']);
  if (group === undefined || inner === undefined || uri === undefined) return false;
  if (hasType(inner, 'Delete', 'Remove') && inner['target'] === undefined) {
    const post = await findObject(services, uri);
    if (post === undefined) return false;
    const subject = { userId: group.userId, kind: announce.kind, target: post.id };
    await retractAll(services.database, subject, commandId);
    await announce.set(remoteContext(services, group), post.id, false);
    await removeCommunityPost(services.database, group.userId, post.id);
    return false;
  }
  if (!hasType(inner, 'Update', 'Add', 'Remove', 'Undo') || !(await hasLocalFollower(services.database, group.userId))) return false;
  const undone = documentOf(inner['object']);
  if (hasType(inner, 'Update') && uri === group.uri) await refreshActor(services, group);
  else if (hasType(inner, 'Add', 'Remove') && uriOf(inner['target']) === group.featuredUri) await fetchProfile(services, group);
  else if (hasType(inner, 'Undo') && hasType(undone, 'Delete')) await restorePost(services, uriOf(undone!['object']), group.uri);
  else return false;
  return true;
};
