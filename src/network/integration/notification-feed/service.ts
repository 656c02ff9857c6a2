import { apiError } from '../../../gateway/errors.ts';
import type { Context } from '../../model/context.ts';
import { FeedError } from '../event-feed/feed-error.ts';
import { admitConsumer } from '../event-feed/service.ts';
import type { NotificationPage, NotificationQuery } from './feed.ts';

/** The request counts as a consumer of the event feed until `signal` aborts. */
export async function listAllNotifications(context: Context, query: NotificationQuery): Promise<NotificationPage> {
  admitConsumer(context, query.signal);
  try {
    return await context.services.notificationFeed.read(query);
  } catch (error) {
    throw error instanceof FeedError ? apiError(error.code, error.message) : error;
  }
}
