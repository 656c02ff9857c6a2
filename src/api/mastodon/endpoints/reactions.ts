import { toPostStatus, toRepostStatus } from '../entities/status.ts';
import { findPostByNumericId, requirePost } from '../ids.ts';
import { assertCanAddToList, redactStatus } from '../redaction.ts';
import { route, type Call, type Scope } from '../route.ts';
import { orNotFound, unsupported } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';
import { pinPost, unpinPost } from '../../../network/content/pins/service.ts';
import type { PostActionInput } from '../../../network/content/posts/input.ts';
import type { PostResult } from '../../../network/content/posts/result.ts';
import { revokeQuote, revokeQuoteAt } from '../../../network/content/quotes/service.ts';
import {
  bookmarkPost,
  likePost,
  removeBookmark,
  repost,
  undoRepost,
  unlikePost,
  getOwnRepostPosition,
} from '../../../network/content/reactions/service.ts';
import { leaveThread, rejoinThread } from '../../../network/content/threads/service/settings.ts';
import type { Context } from '../../../network/model/context.ts';

type PostAction = (context: Context, input: PostActionInput) => Promise<PostResult>;

export const reactionRoutes = [
  route('POST statuses/:id/favourite', 'write:favourites', react(likePost, { favourited: true }, 'read:favourites')),
  route('POST statuses/:id/unfavourite', 'write:favourites', react(unlikePost, { favourited: false })),
  route('POST statuses/:id/reblog', 'write:statuses', reblog),
  route('POST statuses/:id/unreblog', 'write:statuses', react(undoRepost, { reblogged: false })),
  route('POST statuses/:id/bookmark', 'write:bookmarks', react(bookmarkPost, { bookmarked: true }, 'read:bookmarks')),
  route('POST statuses/:id/unbookmark', 'write:bookmarks', react(removeBookmark, { bookmarked: false })),
  route('POST statuses/:id/pin', 'write:accounts', react(pinPost, { pinned: true })),
  route('POST statuses/:id/unpin', 'write:accounts', react(unpinPost, { pinned: false })),
  route('POST statuses/:id/mute', 'write:mutes', react(leaveThread, { muted: true })),
  route('POST statuses/:id/unmute', 'write:mutes', react(rejoinThread, { muted: false })),
  route('POST statuses/:quoted/quotes/:id/revoke', 'write:statuses', revoke),
];

/**
 * `outcome` is added to the response if the read model is lagging. `listScope` is the scope that can read the list to which the post is
 * added.
 */
function react(action: PostAction, outcome: object, listScope?: Scope) {
  return async (call: Call) => {
    const { post, isLate } = await change(action, call, listScope);
    return redactStatus({ ...(await toPostStatus(post, call.context)), ...(isLate && outcome) }, post, call.context);
  };
}

/** Apps expect a status in the response. If the viewer cannot see the quoting post, they get the quoted one instead. */
async function revoke(call: Call) {
  const { context, params } = call;
  if (await findPostByNumericId(params.required('id'), context)) return react(revokeQuote, { quote: { state: 'revoked' } })(call);
  const quoted = await findPostByNumericId(params.required('quoted'), context);
  // Restricted posts cannot be quoted, and a write scope must not reveal them.
  const status = await toPostStatus(orNotFound(quoted?.restrictedTo ? null : quoted), context);
  const position = orNotFound(context.services.numericIds.parse(params.required('id')));
  await completeWrite(context, revokeQuoteAt(context, position));
  return status;
}

/** Responds with the repost, which contains the original post. */
async function reblog(call: Call) {
  const { context, params } = call;
  if (!['public', 'unlisted'].includes(params.text('visibility') ?? 'public')) throw unsupported('followers-only boosts');
  const { post, position } = await change(repost, call);
  const entry = { position: (await getOwnRepostPosition(context, post)) ?? position!, repostedBy: context.viewerId };
  const status = orNotFound(await toRepostStatus({ ...post, entry }, context));
  return { ...status, reblogged: true, reblog: { ...status.reblog, reblogged: true } };
}

async function change(action: PostAction, call: Call, listScope?: Scope) {
  const before = await requirePost(call);
  if (listScope) assertCanAddToList(before, listScope, call.context);
  const written = await completeWrite(call.context, action(call.context, { id: before.id }));
  return { ...written, post: (await call.context.loaders.posts.load(before.id)) ?? before };
}
