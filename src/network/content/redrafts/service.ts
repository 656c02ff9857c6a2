import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';

// To redraft, an app deletes a post and sends a new one with the same visibility. If that visibility only stood in for an audience that the
// app cannot express, the new post would reach other people, and nothing in its request says so. We therefore remember that a redraft may
// follow. No text is kept, because its author has deleted it.

export interface Original {
  readonly id: string;
  readonly channelId: UserId | null;
  /** As the app was told. */
  readonly visibility: string;
}

/** Call this before the app gets the text, and before the deletion. */
export async function expectRedraft(context: Context, { id, channelId, visibility }: Original): Promise<void> {
  await context.services.database.query({
    text: `insert into starling.redrafts values ($1, $2, $3, $4, now() + interval '${limits.redraftExpectedMs} milliseconds')
      on conflict (user_id, original_id) do update set expires_at = excluded.expires_at`,
    values: [viewerOf(context), id, channelId, visibility],
  });
}

/**
 * Returns for how many more milliseconds a new post with this visibility must be refused, or undefined if it cannot be a redraft. The
 * refusal tells the author, so the remaining time then becomes short. The redraft of a channel's post can only reply within that channel.
 */
export async function holdBackRedraft(
  context: Context,
  { visibility, isReply }: { readonly visibility: string | undefined; readonly isReply: boolean },
): Promise<number | undefined> {
  const held = await context.services.database.query<{ waitMs: number }>({
    name: 'hold-back-redraft',
    text: `update starling.redrafts set expires_at = least(expires_at, now() + interval '${limits.redraftRefusedMs} milliseconds')
      where user_id = $1 and expires_at > now() and visibility = coalesce($2, visibility) and (channel_id is null or not $3)
      returning (extract(epoch from expires_at - now()) * 1000)::float8 as "waitMs"`,
    values: [viewerOf(context), visibility ?? null, isReply],
  });
  return held.length > 0 ? held.reduce((longest, { waitMs }) => Math.max(longest, waitMs), 0) : undefined;
}

/** The author has edited the post with that id instead, or a redraft has returned to the channel with that id. */
export async function settleRedraft(context: Context, id: string): Promise<void> {
  await context.services.database.query({
    text: `delete from starling.redrafts where user_id = $1 and original_id = (
      select original_id from starling.redrafts where user_id = $1 and $2 in (original_id, channel_id) order by expires_at desc limit 1)`,
    values: [viewerOf(context), id],
  });
}
