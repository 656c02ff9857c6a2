import type { Context } from '../../network/model/context.ts';
import type { PostRow } from '../../network/model/rows/post-row.ts';
import { emptyContent } from './entities/status.ts';
import type { Scope } from './route.ts';
import { hasScope } from './transport/access.ts';
import { MastodonError } from './transport/errors.ts';

// Writes return the status that they changed, and ids are easy to guess. A token without `read:statuses` can still act on a restricted post, as
// write-only bots do, but it must not learn the content that way.

export function isOutsideScopes(post: PostRow, { session }: Context): boolean {
  return post.restrictedTo !== undefined && session !== null && !hasScope(session, 'read:statuses');
}

/** Removes the content from the response to a write, if the token may not read the post. */
export function redactStatus<Status extends object>(status: Status, post: PostRow, context: Context): Status {
  return isOutsideScopes(post, context) ? { ...status, ...emptyContent, text: '', filtered: [] } : status;
}

/**
 * Prevents a token from reading a post by adding it to a list that it can read with `listScope`.
 * @throws {MastodonError}
 */
export function assertCanAddToList(post: PostRow, listScope: Scope, context: Context): void {
  if (isOutsideScopes(post, context) && hasScope(context.session!, listScope))
    throw new MastodonError(403, 'This action is outside the authorized scopes: it needs "read:statuses" for a followers-only post.');
}
