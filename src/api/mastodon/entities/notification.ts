import type { Context } from '../../../network/model/context.ts';
import type { Notification } from '../../../network/feeds/notifications/notification.ts';
import { toAccount } from './account.ts';
import { mastodonTypeOf } from '../../../network/feeds/web-push/apps/notification-types.ts';
import { toPostStatus } from './status.ts';
import { formatTime } from './time.ts';
import { toDirectNotification } from './direct.ts';
import { groupKeyOf, type NotificationSource } from '../notifications/group-key.ts';

/** Returns null if the post is no longer available, because apps fail on a notification without its status. */
export async function toNotification(row: Notification, context: Context) {
  const { position, kind, createdAt, actor, postId } = row;
  const [account, status] = await Promise.all([
    toAccount(actor, context),
    postId === null ? undefined : context.loaders.posts.load(postId).then((post) => post && toPostStatus(post, context)),
  ]);
  const id = context.services.numericIds.format(position);
  return status === null
    ? null
    : {
        id,
        type: mastodonTypeOf(kind),
        created_at: formatTime(createdAt),
        group_key: groupKeyOf(row, context.services.numericIds),
        account,
        status,
      };
}

export async function toAnyNotification(row: NotificationSource, context: Context) {
  return 'sender' in row ? toDirectNotification(row, context) : toNotification(row, context);
}
