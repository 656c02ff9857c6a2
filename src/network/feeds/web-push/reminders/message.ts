import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { positionParameter, unpackPosition, type Position } from '../../../../events/position.ts';
import type { Translate } from '../../../../i18n/catalogue.ts';
import { findPosts } from '../../../content/posts/queries.ts';
import { findThreadIds } from '../../../content/threads/queries.ts';
import type { PushMessage } from '../../../model/ports/push-notifier.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { managesChannelOf } from '../../../visibility/sql.ts';
import { isInChannel } from '../../../visibility/timelines-sql.ts';
import type { HighlightPorts } from '../../channel-activity/highlights.ts';
import { isUnread } from '../../notifications/notification.ts';
import { findNotifications } from '../../notifications/queries.ts';
import { countUnread, describeNews, findThreadPath, type Reads } from '../message.ts';
import type { Subscription } from '../subscriptions.ts';
import { concernsOtherThreads, findRepliesInOtherThreads } from './other-threads.ts';

type Ports = Reads & HighlightPorts;

/** A reminder covers everything since `first` that is unread when it is sent, so no single post can cancel it. */
export async function buildReminder(
  ports: Ports,
  { recipient, series, first }: { readonly recipient: UserId; readonly series: string; readonly first: Position },
  subscription: Subscription,
  t: Translate,
): Promise<PushMessage | undefined> {
  const find = concernsOtherThreads(series) ? findRepliesInOtherThreads : findUnreadInSeries;
  const posts = await find(ports, recipient, series, first);
  const [shown] = posts;
  if (shown === undefined || (shown.inReplyTo && !subscription.answers)) return undefined;
  const { title, body } = await describeNews(ports.database, recipient, shown, t);
  const count = t(shown.inReplyTo ? 'threadFollows.newReplies' : 'timelines.newPosts', { count: posts.length });
  const postIds = posts.map(({ id }) => id);
  const isOneThread = new Set(await findThreadIds(ports.database, postIds)).size === 1;
  return {
    title,
    body: posts.length > 1 ? `${count}\n${body}` : body,
    path: isOneThread ? await findThreadPath(ports, recipient, shown) : `channels/${shown.channel!.id}`,
    tag: series,
    unread: await countUnread(ports, recipient, subscription),
  };
}

/** `series` is the id of a thread or of a channel. What managers wrote comes first, and then the oldest. */
async function findUnreadInSeries({ database, logId }: Ports, recipient: UserId, series: string, first: Position): Promise<PostRow[]> {
  const newest = `place >= $2 order by place desc limit ${limits.threadRepliesExaminedMax}`;
  const candidates = await database.query<{ place: string }>({
    text: `select place from ((select place from ${live}.replies where thread_id = $1 and ${newest})
        union all (select place from ${live}.posts where ${isInChannel('$1')} and in_reply_to is null and ${newest})) recent
      order by (select ${managesChannelOf('posts.author_id', 'posts')} from ${live}.posts where posts.place = recent.place) desc, place`,
    values: [series, positionParameter(first)],
  });
  if (candidates.length === 0) return [];
  const keys = candidates.map(({ place }) => ({ recipient, position: unpackPosition(logId, place), groupThreads: true }));
  const lookups = (await findNotifications(database, logId, keys)).notifications.flatMap((found) =>
    found?.seriesId === series && isUnread(found) ? { id: found.postId!, viewer: recipient } : [],
  );
  return (await findPosts(database, logId, lookups)).filter((post) => post !== null);
}
