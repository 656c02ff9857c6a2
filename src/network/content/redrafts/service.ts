import { limits } from '../../../config/limits.ts';
import { userStreamOf, type UserId } from '../../../events/ids.ts';
import { unpackPosition } from '../../../events/position.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { resembles } from '../../../text/resemblance.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';

// To redraft, an app deletes a post and sends a new one with the same visibility. If that visibility only stood in for an audience that the
// app cannot express, the new post would reach other people, and nothing in its request says so. We therefore remember such originals, and
// compare new posts with them. Their content is read from the log, so no copy outlives an erasure.

interface Original {
  readonly id: string;
  readonly channelId: UserId | null;
  /** As the app was told. */
  readonly visibility: string;
  /** The packed position of a scheduled post, which the read model forgets. */
  readonly place?: string | undefined;
  /** The keys of the users whom a redraft may mention, if only its mentions could add readers. */
  readonly audience?: readonly string[] | undefined;
}

export interface Content {
  readonly text: string;
  readonly media?: readonly { readonly id: string }[] | undefined;
}

/** Call this before the app gets the text, and before the deletion. */
export async function expectRedraft(context: Context, { id, channelId, visibility, place, audience }: Original): Promise<void> {
  await context.services.database.query({
    text: `insert into starling.redrafts values ($1, $2, $3, $4, now() + interval '${limits.redraftExpectedMs} milliseconds', $5, $6)
      on conflict (user_id, original_id) do update set expires_at = excluded.expires_at, place = excluded.place, audience = excluded.audience`,
    values: [viewerOf(context), id, channelId, visibility, place ?? null, audience ?? null],
  });
}

/** The redraft of a channel's post can only reply within that channel. */
export async function isRedraft(
  context: Context,
  draft: Content & { readonly keys: readonly string[] },
  visibility: string | undefined,
  isReply: boolean,
): Promise<boolean> {
  const found = await context.services.database.query<{ place: string | null }>({
    name: 'redrafts',
    text: `select coalesce(place, (select max(place) from ${live}.post_edits where post_id = original_id),
        (select place from ${live}.entries where post_id = original_id and not reposted),
        (select place from ${live}.sent_messages where id = original_id)) as place
      from starling.redrafts where user_id = $1 and expires_at > now() and visibility = coalesce($2, visibility) and (channel_id is null or not $3)
        and (audience @> $4 and visibility = $2) is not true
      order by expires_at desc limit ${limits.redraftsComparedMax}`,
    values: [viewerOf(context), visibility ?? null, isReply, draft.keys],
  });
  const originals = await Promise.all(found.flatMap(({ place }) => (place === null ? [] : readOwnContent(context, place))));
  const images = new Set(draft.media?.map(({ id }) => id));
  return originals.some(
    (original) => original && (resembles(original.text, draft.text) || original.media?.some(({ id }) => images.has(id))),
  );
}

/** After a recovery, the position may belong to another event. */
async function readOwnContent(context: Context, place: string): Promise<Content | undefined> {
  const { evidenceLog } = context.services;
  const position = unpackPosition(evidenceLog.id, place);
  const commit = await evidenceLog.commitAt(position);
  const event = commit?.stream === userStreamOf(viewerOf(context)) ? commit.events[position.index] : undefined;
  if (event?.type === 'MessageSent') return event;
  const isPost = event?.type === 'PostCreated' || event?.type === 'PostEdited' || event?.type === 'PostScheduled';
  return isPost ? { text: event.text, media: event.details?.media } : undefined;
}
