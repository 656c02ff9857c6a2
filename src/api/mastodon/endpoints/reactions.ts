import { positionOfNumber } from '../../../events/position.ts';
import { pins } from '../../../network/content/pins/resolvers.ts';
import { quotes } from '../../../network/content/quotes/resolvers.ts';
import { reactions } from '../../../network/content/reactions/resolvers.ts';
import { threadMutations } from '../../../network/content/threads/mutations.ts';
import { originalOf, repostOf } from '../entities/status.ts';
import { positionOfOwnRepost, postAt, postIn } from '../ids.ts';
import { checkMayAddToList, redactStatus } from '../redaction.ts';
import { route } from '../route.ts';
import type { Call, Scope } from '../route.ts';
import { found, lacking } from '../transport/refusal.ts';
import { write } from '../write.ts';
import type { Mutation } from '../write.ts';

const { like, unlike, repost, undoRepost, bookmark, removeBookmark } = reactions.Mutation;

export const reactionRoutes = [
  route('POST statuses/:id/favourite', 'write:favourites', react(like, { favourited: true }, 'read:favourites')),
  route('POST statuses/:id/unfavourite', 'write:favourites', react(unlike, { favourited: false })),
  route('POST statuses/:id/reblog', 'write:statuses', reblog),
  route('POST statuses/:id/unreblog', 'write:statuses', react(undoRepost, { reblogged: false })),
  route('POST statuses/:id/bookmark', 'write:bookmarks', react(bookmark, { bookmarked: true }, 'read:bookmarks')),
  route('POST statuses/:id/unbookmark', 'write:bookmarks', react(removeBookmark, { bookmarked: false })),
  route('POST statuses/:id/pin', 'write:accounts', react(pins.Mutation.pin, { pinned: true })),
  route('POST statuses/:id/unpin', 'write:accounts', react(pins.Mutation.unpin, { pinned: false })),
  route('POST statuses/:id/mute', 'write:mutes', react(threadMutations.leaveThread, { muted: true })),
  route('POST statuses/:id/unmute', 'write:mutes', react(threadMutations.rejoinThread, { muted: false })),
  route('POST statuses/:quoted/quotes/:id/revoke', 'write:statuses', revokeQuote),
];

/** `outcome`: what is said where the read model is late. `listScope` opens the list that the post is added to. */
function react(mutation: Mutation<{ id: string }>, outcome: object, listScope?: Scope) {
  return async (call: Call) => {
    const { post, isLate } = await change(mutation, call, listScope);
    return redactStatus({ ...(await originalOf(post, call.context)), ...(isLate && outcome) }, post, call.context);
  };
}

/** Apps expect a status in the response. If the viewer cannot see the quoting post, they get the quoted one instead. */
async function revokeQuote(call: Call) {
  const { context, params } = call;
  const { logId, readModel } = context.services;
  if (await postAt(params.required('id'), context)) return react(quotes.Mutation.revokeQuote, { quote: { state: 'revoked' } })(call);
  const quoted = await postAt(params.required('quoted'), context);
  // Followers-only posts cannot be quoted, and a write scope must not reveal them.
  const status = await originalOf(found(quoted?.closed ? null : quoted), context);
  const id = found(await readModel.postIdAt(found(positionOfNumber(logId, params.required('id')))));
  await write(context, quotes.Mutation.revokeQuote, { id });
  return status;
}

/** Answers with the new entry, which has the original inside. */
async function reblog(call: Call) {
  const { context, params } = call;
  if (!['public', 'unlisted'].includes(params.text('visibility') ?? 'public')) throw lacking('boosts for followers alone');
  const { post, position } = await change(repost, call);
  const entry = { position: (await positionOfOwnRepost(post.id, context)) ?? position!, repostedBy: context.viewerId };
  const status = found(await repostOf({ ...post, entry }, context));
  return { ...status, reblogged: true, reblog: { ...status.reblog, reblogged: true } };
}

async function change(mutation: Mutation<{ id: string }>, call: Call, listScope?: Scope) {
  const before = await postIn(call);
  if (listScope) checkMayAddToList(before, listScope, call.context);
  const written = await write(call.context, mutation, { id: before.id });
  return { ...written, post: (await call.context.loaders.posts.load(before.id)) ?? before };
}
