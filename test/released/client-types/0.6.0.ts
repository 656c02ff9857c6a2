// This program is only compiled. It uses what strict TypeScript could do with the client of 0.6.0, but not before.
import {
  createClient,
  type ChannelNotificationKind,
  type FeedEvent,
  type FeedEventType,
  type FeedNotification,
  type MigrationRow,
  type ModerationNotificationKind,
} from 'starling-client';

const server = createClient({ url: '', serverKey: '' });

const isRestoration = ({ kind }: FeedNotification<ChannelNotificationKind | ModerationNotificationKind>) => kind === 'POST_RESTORED';

export async function* readNotifications(): AsyncGenerator<boolean> {
  for await (const each of server.notifications({ includeModeration: true })) yield isRestoration(each);
  for await (const { kind } of server.notifications({ groupThreads: true })) yield kind === 'THREAD';
}

export async function* readEvents(types: FeedEventType[]): AsyncGenerator<FeedEvent<FeedEventType>> {
  for await (const event of server.events({ types: ['post.restored'] })) if (event.type === 'post.restored') yield event;
  yield* server.events({ types });
}

const rows: MigrationRow[] = [
  { type: 'user', id: 1, bot: true },
  { type: 'post', id: 1, author: 1, text: 'Hidden', createdAt: new Date(), removed: true },
];

export const migrate = () => server.migrate(rows, { update: true });
