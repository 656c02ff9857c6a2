import { viewerOf } from '../../../gateway/context.ts';
import { likePost, repost, undoRepost, unlikePost } from '../../content/reactions/service.ts';
import { likeMessage, unlikeMessage } from '../../messaging/direct-messages/service/write.ts';
import type { Context } from '../../model/context.ts';
import type { PostId } from '../../model/post-id.ts';
import type { ActivityHandler } from '../inbox/incoming.ts';
import { reversibleHandler } from '../ledger/reversible.ts';
import type { Reversible } from '../ledger/reversible.ts';
import { findObject } from '../objects/queries.ts';
import { recordReach } from '../outbox/enqueue.ts';
import type { FederatingServices } from '../server/services.ts';
import { readAudience } from '../vocabulary/audience.ts';

async function findObjectId(services: FederatingServices, uri: string): Promise<string | undefined> {
  return (await findObject(services, uri))?.id;
}

/** An emoji reaction counts as a like. */
export const like: Reversible = {
  kind: 'Like',
  types: ['Like', 'EmojiReact'],
  findTarget: findObjectId,
  async set(context, id, isOn) {
    const result = await (isOn ? likePost : unlikePost)(context, { id });
    await (result.ok ? noteCopy(context, result.postId) : (isOn ? likeMessage : unlikeMessage)(context, { id }));
  },
};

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
  // Reposts are public here, so one for followers only is dropped.
  if (!['public', 'unlisted'].includes(readAudience(incoming.activity, null))) return true;
  return reversibleHandler(announce)(incoming);
};
