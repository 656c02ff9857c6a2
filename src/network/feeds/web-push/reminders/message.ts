import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { positionParameter, unpackPosition, type Position } from '../../../../events/position.ts';
import type { Translate } from '../../../../i18n/catalogue.ts';
import { findPosts } from '../../../content/posts/queries.ts';
import { findThreadIds } from '../../../content/threads/queries.ts';
import type { PushMessage } from '../../../model/ports/push-notifier.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInChannel } from '../../../visibility/timelines-sql.ts';
import { findPostsOfManagers, type HighlightPorts } from '../../channel-activity/highlights.ts';
import { isUnread } from '../../notifications/notification.ts';
import { findNotifications } from '../../notifications/queries.ts';
import { countUnread, describeNews, findThreadPath, type Reads } from '../message.ts';
import type { Subscription } from '../subscriptions.ts';
import { findRepliesInOtherThreads, subjectOf } from './other-threads.ts';

type Ports = Reads & HighlightPorts;

/** A reminder covers everything since `first` that is unread when it is sent, so no single post can cancel it. */
export async function buildReminder(
  ports: Ports,
  { recipient, series, first }: { readonly recipient: UserId; readonly series: string; readonly first: Position },
  subscription: Subscription,
  t: Translate,
): Promise<PushMessage | undefined> {
  const id = subjectOf(series);
  const unread = [
    ...(await findUnreadInSeries(ports, recipient, id, first)),
    ...(await findRepliesInOtherThreads(ports, recipient, id, first)),
  ];
  const posts = unread.filter(({ inReplyTo }) => !inReplyTo || subscription.answers);
  if (posts.length === 0) return undefined;
  const postIds = posts.map((post) => post.id);
  const byManagers = await findPostsOfManagers(ports.database, postIds);
  const shown = posts.find((post) => byManagers.has(post.id)) ?? posts[0]!;
  const { title, body } = await describeNews(ports.database, recipient, shown, t);
  const isOneThread = new Set(await findThreadIds(ports.database, postIds)).size === 1;
  return {
    title,
    body: posts.length > 1 ? [...describeCounts(posts, t), body].join('\n') : body,
    path: isOneThread ? await findThreadPath(ports, recipient, shown) : `channels/${shown.channel!.id}`,
    tag: id,
    unread: await countUnread(ports, recipient, subscription),
  };
}

function describeCounts(posts: readonly PostRow[], t: Translate): string[] {
  const replies = posts.filter(({ inReplyTo }) => inReplyTo).length;
  return [
    ...(replies < posts.length ? [t('timelines.newPosts', { count: posts.length - replies })] : []),
    ...(replies > 0 ? [t('threadFollows.newReplies', { count: replies })] : []),
  ];
}

/** `series` is the id of a thread or of a channel. The oldest post comes first. */
async function findUnreadInSeries({ database, logId }: Ports, recipient: UserId, series: string, first: Position): Promise<PostRow[]> {
  const newest = `place >= $2 order by place desc limit ${limits.threadRepliesExaminedMax}`;
  const candidates = await database.query<{ place: string }>({
    text: `select place from ((select place from ${live}.replies where thread_id = $1 and ${newest})
        union all (select place from ${live}.posts where ${isInChannel('$1')} and in_reply_to is null and ${newest})) recent order by place`,
    values: [series, positionParameter(first)],
  });
  if (candidates.length === 0) return [];
  const keys = candidates.map(({ place }) => ({ recipient, position: unpackPosition(logId, place), groupThreads: true }));
  const lookups = (await findNotifications(database, logId, keys)).notifications.flatMap((found) =>
    found?.seriesId === series && isUnread(found) ? { id: found.postId!, viewer: recipient } : [],
  );
  return (await findPosts(database, logId, lookups)).filter((post) => post !== null);
}
