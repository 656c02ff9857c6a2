import type { UserId } from '../../../../events/ids.ts';
import type { PostChannel } from '../../../model/values/channel.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { Author, Batch } from '../batch.ts';
import { findEntriesById } from '../ledger/rows.ts';
import { named, type Refusal } from '../outcome.ts';
import { findChannelsById } from '../queries.ts';
import type { PostRow } from '../rows/types.ts';
import type { PostLookup, Target } from './post-lookup.ts';

/** What is known about who would read a batch's posts. */
export interface Readers {
  readonly channels: PostChannels;
  readonly belowNarrowed: ReadonlySet<PostId>;
  /** By the id of the author or the channel. */
  readonly unapproved: ReadonlyMap<UserId, Refusal>;
}

/** The channels that a batch's posts are in, except the deleted ones. */
type PostChannels = ReadonlyMap<
  UserId,
  { readonly reference: PostChannel; readonly externalId: string | null; readonly refusal: Refusal | undefined }
>;

/** Refuses a new or changed text that could reach more readers than it does in the product. `above` is its nearest ancestor in the log. */
export function checkReaders(
  { channels, belowNarrowed, unapproved }: Readers,
  row: PostRow,
  { authorId, channelId, isRestricted }: Pick<Target, 'channelId' | 'isRestricted'> & { readonly authorId: UserId },
  above: PostId | null | undefined,
): Refusal | undefined {
  if (above && belowNarrowed.has(above) && (channelId ? row.channel : row.visibility) === undefined) {
    const message = `A post above it has another audience in your rows than in Starling. Resolve that conflict, or add "${channelId ? 'channel' : 'visibility'}" to this row.`;
    return { code: 'audience-unclear', message };
  }
  if (channelId !== null) return channels.get(channelId)?.refusal ?? unapproved.get(channelId);
  return isRestricted ? unapproved.get(authorId) : undefined;
}

/** Even a followers-only post is held back, because anyone could follow an account that should be private. */
export function checkAuthorsRow({ author }: PostRow, { row }: Author): Refusal | undefined {
  if (row === undefined) return undefined;
  const cause = row === 'rejected' ? 'was rejected' : 'may be among the invalid lines';
  const message = `The row of the ${named('user', author!)} ${cause}, so it is unknown whether their account is private. Send a valid row for them, and then this row again.`;
  return { code: 'user-rejected', message };
}

/** The private authors and channels of the rows, with their external ids. */
export function findPrivateOwners({ users }: Batch, rows: readonly PostRow[], channels: PostChannels): Map<UserId, string> {
  const owners = new Map<UserId, string>();
  for (const [id, { reference, externalId }] of channels) if (!reference.open && externalId !== null) owners.set(id, externalId);
  for (const { author } of rows) {
    const user = users.get(author!);
    if (user?.isPrivateInProduct && user.locked) owners.set(user.userId, author!);
  }
  return owners;
}

export async function findPostChannels({ services, channels }: Batch, { targets }: PostLookup): Promise<PostChannels> {
  const found = await findChannelsById(
    services.database,
    [...channels.values(), ...targets.values()].flatMap(({ channelId }) => channelId ?? []),
  );
  const entries = await findEntriesById(
    services,
    'channel',
    found.flatMap(({ externalId }) => externalId ?? []),
  );
  return new Map(
    found.map(({ id, isOpen, externalId }) => {
      const message = `The row of the ${named('channel', externalId ?? id)} was rejected, so its posts could reach the wrong readers. Send a row for it that Starling accepts, and then this row again.`;
      const refusal = externalId !== null && entries.get(externalId)!.isHeld ? ({ code: 'channel-rejected', message } as const) : undefined;
      return [id, { reference: { id, ...(isOpen && { open: true as const }) }, externalId, refusal }];
    }),
  );
}
