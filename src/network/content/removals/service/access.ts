import { findView, isStaff } from '../../channels/service/access.ts';
import type { Context } from '../../../model/context.ts';
import type { PostOwners, Removal } from '../queries.ts';
import type { RemovalAuthority } from '../authority.ts';
import type { UserId } from '../../../../events/ids.ts';
import { findRole } from '../../../identity/roles/roles.ts';
import { serverKeyModerator } from '../../../model/values/server-key-moderator.ts';
import { isProduct } from '../../../../gateway/context.ts';

/** The authorities in whose name the viewer can act on a post, lowest first. Nobody has any over their own post. */
export async function findAuthorities(context: Context, post: PostOwners & Partial<Removal>): Promise<RemovalAuthority[]> {
  // A server key can undo its own decisions, but not those of the staff.
  if (isProduct(context)) return post.removerId === serverKeyModerator ? ['SERVER', 'STAFF'] : ['SERVER'];
  if (post.authorId === context.viewerId) return [];
  const [view, isModerator] = await Promise.all([post.channelId && findView(context, post.channelId), moderates(context, post.authorId)]);
  const manages = view?.role === 'MANAGER' && view.channel.status === 'ACTIVE';
  return [...(manages ? (['MANAGER'] as const) : []), ...(isModerator ? (['STAFF'] as const) : [])];
}

/** As in a decision, only operators can moderate other staff. */
async function moderates(context: Context, authorId: UserId): Promise<boolean> {
  if (!(await isStaff(context))) return false;
  return viewerIsOperator(context) || (await findRole(context.services, authorId)) === null;
}

export const viewerIsOperator = ({ services, viewerId }: Context): boolean =>
  viewerId !== null && services.operators.named.includes(viewerId);
