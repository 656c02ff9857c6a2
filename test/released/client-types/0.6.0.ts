// This program is only compiled. It uses what strict TypeScript could do with the client of 0.6.0, apart from the changelog's upgrade steps.
import { createClient, type FeedEvent, type FeedEventType, type FeedNotification, type MigrationRow } from 'starling-client';

const server = createClient({ url: '', serverKey: '' });

const titles: Partial<Record<FeedNotification['kind'], string>> = { LIKE: '', CHANNEL_REQUEST: '' };

export async function* readNotifications(): AsyncGenerator<string | boolean | undefined> {
  for await (const { kind } of server.notifications()) yield titles[kind];
  for await (const { kind } of server.notifications({ includeModeration: true })) yield kind === 'POST_RESTORED';
  for await (const { kind } of server.notifications({ groupThreads: true })) yield kind === 'THREAD';
}

// oxlint-disable-next-line typescript/no-unnecessary-type-arguments -- 0.6.0 needs it
export async function* readEvents(types: FeedEventType[]): AsyncGenerator<FeedEvent<FeedEventType> | string> {
  for await (const event of server.events({ types: ['post.restored'] })) yield event.data.postId;
  for await (const event of server.events()) if (event.type === 'post.created') yield event.data.text;
  yield* server.events({ types });
}

const rows: MigrationRow[] = [
  { type: 'user', id: 1, bot: true },
  { type: 'post', id: 1, author: 1, text: 'Hidden', createdAt: new Date(), removed: true },
  { type: 'post', id: 2, deleted: true },
];

export const migrate = () => server.migrate(rows, { update: true, onRejected: (row) => row.type === 'like' && row.post });
