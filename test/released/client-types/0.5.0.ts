// This program is only compiled. It uses what strict TypeScript could do with the client of 0.5.0, but not before.
import {
  createClient,
  type FeedNotification,
  type MigrationRow,
  type NotificationsOptions,
  type ServerClient,
  type TypedDocument,
} from 'starling-client';

const server = createClient({ url: '', serverKey: '' });

export async function* readChannels(options: NotificationsOptions, includeChannels?: boolean): AsyncGenerator<boolean> {
  for await (const { kind } of server.notifications({ includeChannels: true })) yield kind === 'CHANNEL_REQUEST' || kind === 'LIKE';
  for await (const { kind } of server.notifications({ includeChannels })) yield kind === 'CHANNEL_INVITATION';
  for await (const { kind } of server.notifications(options)) yield kind === 'CHANNEL_POST_REMOVED';
}

const titles: Partial<Record<FeedNotification['kind'], string>> = { LIKE: '', CHANNEL_REQUEST: '' };
const titleOf = ({ kind, channel }: FeedNotification) => (kind === 'CHANNEL_POST_REMOVED' ? channel?.reason : titles[kind]);

export async function* readTitles(item: FeedNotification) {
  for await (const each of server.notifications({ includeChannels: true })) yield titleOf(each);
  yield titleOf({ ...item, kind: 'CHANNEL_REQUEST' });
}

export const double = (items: readonly FeedNotification[]): Pick<ServerClient, 'notifications'> => ({
  async *notifications(options) {
    yield* items.filter(({ channel }) => options?.includeChannels === true || !channel);
  },
});

const rows: MigrationRow[] = [
  { type: 'channel', id: 1, name: 'Club', access: 'OPEN', description: null },
  { type: 'channel', id: 2, deleted: true },
  { type: 'block', blocker: 1, blocked: 2, updatedAt: new Date() },
  { type: 'membership', user: 1, channel: 1, role: 'BANNED' },
  { type: 'post', id: 1, deleted: true },
  { type: 'repost', user: 1, post: 1 },
  { type: 'record', user: 1, collection: 'notes', key: 'one' },
];

const ranks: Record<MigrationRow['type'], number> = {
  user: 0,
  channel: 1,
  block: 2,
  follow: 3,
  membership: 4,
  post: 5,
  repost: 5,
  like: 6,
  record: 7,
};

export const describe = (row: MigrationRow) => ('author' in row ? row.text : 'post' in row ? row.user : ranks[row.type]);

export async function migrate(json: string, ...given: Parameters<ServerClient['migrate']>): Promise<number | undefined> {
  await server.migrate(...given);
  await server.migrate(JSON.parse(json), { onRejected: (row) => row.type === 'channel' && row.access });
  await server.migrate(
    json.split('\n').map((line) => JSON.parse(line)),
    { onRejected: (row) => row.type === 'block' && row.blocker },
  );
  await server.migrate(
    [
      { type: 'user', id: 1 },
      { type: 'block', blocker: 1, blocked: 2 },
    ],
    { onRejected: (row) => row.type === 'record' && row.key },
  );
  // @ts-expect-error A misspelled field stays an error.
  await server.migrate([{ type: 'user', id: 1, isPrivate: true }]);
  return (await server.migrate(rows, { update: true, onRejected: (row) => row.type === 'membership' && row.role })).updated;
}

export async function* watch(document: TypedDocument<{ count: number }, { ids: string[] }>): AsyncGenerator<number> {
  for await (const { count } of server.asUser(1).watchPosts(document, { ids: [] })) yield count;
}
