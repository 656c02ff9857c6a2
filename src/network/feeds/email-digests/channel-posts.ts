import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { comparePositions, positionParameter, type Position } from '../../../events/position.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { selectHiddenRepostersAndChannels } from '../../graph/follow-options/queries.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isChannel } from '../../model/values/channel.ts';
import { isInChannel } from '../../visibility/timelines-sql.ts';
import { findHighlights, type HighlightPorts } from '../channel-activity/highlights.ts';
import { describeNews, postPath, type Reads } from '../web-push/message.ts';
import { toPostItem, type Digest, type MissedItem } from './missed.ts';

// Extending a digest's range for each post would cost a write per member. An email instead covers a user's channels from their last email
// until the moment at which it is built.

type Ports = Reads & HighlightPorts;

/** Returns the unread posts and replies up to `upTo` that `listed` does not have. One item beyond the limit shows that there are more. */
export async function findMissedChannelPosts(
  ports: Ports,
  digest: Digest,
  upTo: Position,
  listed: readonly MissedItem[],
  t: Translate,
): Promise<MissedItem[]> {
  const { database, numericIds } = ports;
  const pathOf = (post: PostRow) => postPath(numericIds, post);
  const unread = (await findUnreadSinceLastEmail(ports, digest)).filter(
    (post) => comparePositions(post.position, upTo) <= 0 && !listed.some(({ path }) => path === pathOf(post)),
  );
  const posts = takeTurns(unread).slice(0, limits.digestItemsMax + 1);
  const items: MissedItem[] = [];
  for (const post of posts) items.push(toPostItem({ ...(await describeNews(database, digest.userId, post, t)), path: pathOf(post) }, post));
  return items;
}

/** Starts with the first post of each channel, then the second, so that a busy channel cannot crowd out the others. */
function takeTurns(posts: readonly PostRow[]): PostRow[] {
  const counts = new Map<UserId, number>();
  const turns = posts.map((post) => {
    const turn = counts.get(post.channel!.id) ?? 0;
    counts.set(post.channel!.id, turn + 1);
    return { post, turn };
  });
  return turns.toSorted((one, other) => one.turn - other.turn).map(({ post }) => post);
}

async function findUnreadSinceLastEmail(ports: Ports, { userId, firstPlace }: Digest): Promise<PostRow[]> {
  const [scope] = await ports.database.query<{ after: number; channels: UserId[] }>({
    text: `select after::float8, array(select followee::text from ${live}.follows member
        where follower = $1 and ${isChannel('followee')} and followee not in (${selectHiddenRepostersAndChannels('$1')})
          and exists (select from ${live}.posts where ${isInChannel('member.followee')} and place > after offset 0)
        order by place desc limit ${limits.digestChannelsMax}) as channels
      from (select greatest(place, coalesce((select place from starling.digest_marks where user_id = $1), $2)) as after
        from ${live}.digest_subscribers where user_id = $1 and includes_channels) subscriber`,
    values: [userId, firstPlace - 1],
  });
  return scope ? findHighlights(ports, userId, { ...scope, perThread: limits.digestItemsMax + 1 }) : [];
}

/** Keeps the user's next email from repeating the posts up to this position. */
export async function recordEmailed(db: Queryable, userId: UserId, upTo: Position): Promise<void> {
  await db.query({
    text: `insert into starling.digest_marks as mark values ($1, $2)
      on conflict (user_id) do update set place = greatest(mark.place, excluded.place)`,
    values: [userId, positionParameter(upTo)],
  });
}
