import { viewerOf } from '../../../../gateway/context.ts';
import type { PostResult } from '../../../content/posts/result.ts';
import { findOfferedEmoji } from '../../../content/reactions/emojis.ts';
import { likePost, repost, undoRepost, unlikePost } from '../../../content/reactions/service.ts';
import { likeMessage, unlikeMessage } from '../../../messaging/direct-messages/service/write.ts';
import type { Context } from '../../../model/context.ts';
import { heart, parseEmoji } from '../../../../text/emoji.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { findActivityUri, findLikeEmoji } from '../../delivery/ledger/queries.ts';
import { identify, perform, type Reversible, type Performed } from '../../delivery/ledger/reversible.ts';
import { findObject } from '../../stores/objects/queries.ts';
import { recordReach } from '../../delivery/outbox/reach.ts';
import type { FederatingServices } from '../../server/services.ts';
import { readAudience } from '../../protocol/vocabulary/audience.ts';
import type { UserId } from '../../../../events/ids.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { refreshIfStale } from '../fetches/backfill.ts';
import { discountRepost } from '../../stores/remote-content/save-counts.ts';
import { createBudget, fetchPost } from '../fetches/fetch-post.ts';
import { handleForwarded } from '../fetches/forwarded.ts';
import { hasLocalFollower } from '../posts/relevance.ts';
import { documentOf, hasType, hostOf, uriOf, type Document } from '../../protocol/document.ts';
import { isLocalUri } from '../../protocol/local-uris.ts';
import { enqueueTasks, type Task } from '../../delivery/tasks/task.ts';

async function findObjectId(services: FederatingServices, uri: string): Promise<string | undefined> {
  return (await findObject(services, uri))?.id;
}

/**
 * An emoji reaction is a like. Of a user's several reactions to a post, the newest applies. As on Mastodon, likes of remote posts are ignored: counting them would depend on whether the post has
 * arrived yet.
 */
export const like: Reversible = {
  kind: 'Like',
  types: ['Like', 'EmojiReact'],
  findTarget: async (services, uri) => (isLocalUri(services.federation.origin, uri) ? findObjectId(services, uri) : undefined),
  readEmoji(activity) {
    const text = activity['_misskey_reaction'] ?? activity['content'];
    const emoji = typeof text === 'string' ? parseEmoji(text) : undefined;
    return emoji === heart ? undefined : emoji;
  },
  async set(context, id, isOn) {
    const result = isOn ? ((await applyEmoji(context, id)) ?? (await likePost(context, { id }))) : await unlikePost(context, { id });
    await (result.ok ? noteCopy(context, result.postId) : (isOn ? likeMessage : unlikeMessage)(context, { id }));
  },
  afterUndo: applyEmoji,
};

/**
 * Likes the post with the emoji that the ledger has, and returns undefined if it has none. It checks again after each command, because a
 * concurrent request may have recorded another emoji, or the last Undo.
 */
async function applyEmoji(context: Context, id: string): Promise<PostResult | undefined> {
  const { database } = context.services;
  const subject = { userId: viewerOf(context), kind: like.kind, target: id };
  let result: PostResult | undefined;
  for (let applied: string | undefined; ;) {
    const emoji = await findLikeEmoji(database, subject);
    if (emoji === applied) return result;
    if (emoji === undefined) return (await findActivityUri(database, subject)) === undefined ? unlikePost(context, { id }) : result;
    result = await likePost(context, { id, emoji: findOfferedEmoji(context, emoji) ?? heart });
    applied = emoji;
  }
}

export const announce: Reversible = {
  kind: 'Announce',
  types: ['Announce'],
  findTarget: findObjectId,
  async set(context, id, isOn) {
    const result = await (isOn ? repost : undoRepost)(context, { id });
    if (result.ok) await noteCopy(context, result.postId);
  },
};

async function noteCopy(context: Context, postId: PostId): Promise<void> {
  const post = await context.loaders.posts.load(postId);
  if (post && !post.remote) await recordReach(context.services.database, post.author.id, viewerOf(context));
}

export const handleAnnounce: ActivityHandler = async (incoming) => {
  const { services, activity, known } = incoming;
  // Reposts are public here, so one for followers only is dropped.
  if (!['public', 'unlisted'].includes(readAudience(activity, null))) return true;
  const isFollowed = known !== undefined && (await hasLocalFollower(services.database, known.userId));
  const postUri = readAnnounced(activity);
  if (postUri === undefined) {
    if (isFollowed) await handleForwarded(services, documentOf(activity['object']) ?? {});
  } else if (isFollowed || isLocalUri(services.federation.origin, postUri)) {
    const target = await findObjectId(services, postUri);
    if (target) {
      await perform(services, announce, { actor: await incoming.ensureActor(), target, ...identify(incoming) });
      if (!isLocalUri(services.federation.origin, postUri)) await refreshAuthor(services, postUri);
    } else if (isFollowed)
      await enqueueTasks(services, fetchRepostTask, [
        { input: { ...identify(incoming), userId: known.userId, postUri }, host: hostOf(postUri), userId: known.userId },
      ]);
  }
  return true;
};

async function refreshAuthor(services: FederatingServices, postUri: string): Promise<void> {
  const post = await findObject(services, postUri);
  const author = post && (await findActorById(services.database, post.authorId));
  if (author) await refreshIfStale(services, author);
}

/** Groups, such as Lemmy's communities, announce their members' whole activities. Only a new thread counts as a repost. */
function readAnnounced({ object }: Document): string | undefined {
  const inner = documentOf(object);
  if (inner?.['object'] === undefined) return uriOf(object);
  return hasType(inner, 'Create') && !documentOf(inner['object'])?.['inReplyTo'] ? uriOf(inner['object']) : undefined;
}

export const fetchRepostTask: Task<Pick<Performed, 'uri' | 'published'> & { readonly userId: UserId; readonly postUri: string }> = {
  name: 'fetch repost',
  async run(services, { userId, postUri, ...activity }) {
    const actor = await findActorById(services.database, userId);
    const target = actor && (await fetchPost(services, postUri, createBudget(true)));
    if (!target) return;
    await perform(services, announce, { ...activity, actor, target });
    await discountRepost(services.database, target);
    await refreshAuthor(services, postUri);
  },
};
