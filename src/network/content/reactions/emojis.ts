import { limits } from '../../../config/limits.ts';
import { serverMessage, type ServerMessage } from '../../../i18n/server-message.ts';
import { when, type MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../model/context.ts';
import { requireOperator } from '../../model/operators.ts';
import { fail, type Result } from '../../model/result.ts';
import type { PostCounts, PostRow } from '../../model/rows/post-row.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import { heart, parseEmoji } from '../../../text/emoji.ts';
import { reactionEmojis, shownEmoji } from './setting.ts';

export interface ReactionCount {
  readonly emoji: string;
  readonly count: number;
}

/** How much of an invalid entry an error message repeats. */
const quotedLengthMax = 20;

/** A product may have no operator account, so its server key is enough. */
export async function setReactionEmojis(context: Context, entries: readonly string[]): Promise<Result> {
  if (!context.hasServerKey) requireOperator(context);
  const chosen = new Set([heart]);
  for (const entry of entries) {
    const emoji = parseEmoji(entry);
    if (emoji === undefined) {
      const message = serverMessage('error.invalidEmoji', { text: entry.slice(0, quotedLengthMax).toWellFormed() });
      return { ok: false, error: { code: 'invalid-emoji', message, field: ['emojis'] } };
    }
    if (chosen.add(emoji).size > limits.reactionEmojisMax) return fail('too-many-emojis', 'emojis');
  }
  const all = [...chosen];
  await reactionEmojis
    .change(context.services.systemStreams, (current) =>
      current.join() === all.join() ? [] : [{ type: 'ReactionEmojisSet', emojis: all.slice(1) }],
    )
    .catch(rethrowAsApiError);
  return { ok: true };
}

/** Returns the emoji as the site's list has it, or undefined if the site does not offer it. */
export function findOfferedEmoji({ services }: Context, text: string): string | undefined {
  const emoji = parseEmoji(text);
  return services.settings.current(reactionEmojis).find((offered) => offered === emoji);
}

export function describeOfferedEmojis({ services }: Context): ServerMessage {
  return serverMessage('error.emojiNotAllowed', { emojis: services.settings.current(reactionEmojis).join(' ') });
}

/**
 * The most frequent emoji comes first, and ties have the order of the site's list. The heart gets the likes that no other emoji has.
 * A post's rendered JSON can contain the result, because a gateway discards its cached posts when the list changes.
 */
export function countReactions({ likeCount, emojiCounts }: PostCounts, { services }: Pick<Context, 'services'>): ReactionCount[] {
  const reactions = [{ emoji: heart, count: likeCount }];
  for (const emoji of services.settings.current(reactionEmojis)) {
    const count = emojiCounts?.[emoji];
    if (count === undefined) continue;
    reactions.push({ emoji, count });
    reactions[0]!.count -= count;
  }
  return reactions.filter(({ count }) => count > 0).toSorted((one, other) => other.count - one.count);
}

/** Null unless the viewer likes the post. */
export function getViewerReaction({ viewerId, loaders, services }: Context, post: PostRow): MaybePromise<string | null> {
  if (viewerId === null) return null;
  const stored = loaders.shownEmoji(post);
  // A page calls this for each post, and the viewer likes few of them.
  return stored && when(stored, (emoji) => emoji && shownEmoji(services.settings, emoji));
}
