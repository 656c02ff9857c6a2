import { actorUri, objectUri } from '../../network/federation/protocol/local-uris.ts';
import { findFederatedUser } from '../../network/federation/server/local-users.ts';
import { isFederating } from '../../network/federation/server/services.ts';
import type { Context } from '../../network/model/context.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import { keyOf, type UserRow } from '../../network/model/rows/user-row.ts';

/** The ActivityPub URI of a local user or of their post, if other servers can fetch it. */
export async function findAlternate({ services }: Context, user: UserRow, postId?: PostId): Promise<string | undefined> {
  if (!isFederating(services) || !(await findFederatedUser(services, keyOf(user)))) return undefined;
  const { origin } = services.federation;
  return postId ? objectUri(origin, postId) : actorUri(origin, keyOf(user));
}
