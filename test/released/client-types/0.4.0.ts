// This program is only compiled. It uses the client as strict TypeScript could with 0.4.0.
import {
  createClient,
  type FeedNotification,
  type FeedOptions,
  type MigrateOptions,
  type MigrationRow,
  type ServerClient,
} from 'starling-client';

const server = createClient({ url: '', serverKey: '' });

const titles: Record<FeedNotification['kind'], string> = {
  FOLLOW: '',
  FOLLOW_REQUEST: '',
  MENTION: '',
  REPLY: '',
  CONVERSATION: '',
  REPOST: '',
  LIKE: '',
  QUOTE: '',
  EDIT: '',
  POLL: '',
  POST: '',
  RECORD: '',
  MESSAGE: '',
};

export async function* readTitles(options: FeedOptions): AsyncGenerator<string> {
  for await (const { kind } of server.notifications()) yield titles[kind];
  for await (const { kind } of server.notifications({ after: 'now' })) yield titles[kind];
  for await (const { kind } of server.notifications(options)) yield titles[kind];
}

export const titleOf = ({ kind }: FeedNotification): string => titles[kind];

export async function* readExactKinds(): AsyncGenerator<Exclude<FeedNotification['kind'], `CHANNEL_${string}`>> {
  for await (const { kind } of server.notifications()) yield kind;
}

function describe(row: MigrationRow): string {
  if (row.type === 'user') return row.name ?? '';
  if (row.type === 'post') return row.author.toString() + new Date(row.createdAt).toISOString();
  if (row.type === 'follow') return row.followee.toString();
  return row.user.toString() + row.post.toString();
}

export async function migrate(rows: AsyncIterable<MigrationRow>, options: MigrateOptions): Promise<void> {
  await server.migrate(rows, options);
  await server.migrate(rows, { onRejected: describe });
  await server.migrate(rows, { onRejected: (row) => row.type === 'post' && row.author.toString() });
  await server.migrate([], { onRejected: (row) => row.type === 'user' && row.id });
  await server.migrate([{ type: 'user', id: 1 }], options);
  await server.migrate(
    [
      { type: 'user', id: 1 },
      { type: 'like', user: 1, post: 2n },
    ],
    {
      onRejected(row) {
        if (row.type === 'user' || row.type === 'post') return row.data;
        if (row.type === 'like') return row.post;
        return row.type === 'follow' ? row.follower : (row satisfies never);
      },
    },
  );
}

export const double = (items: readonly FeedNotification[]): Pick<ServerClient, 'migrate' | 'notifications'> => ({
  async *notifications() {
    yield* items;
  },
  async migrate(rows, options) {
    for await (const row of rows) options?.onRejected?.(row, { code: 'conflict', message: describe(row) });
    return { created: 0, unchanged: 0, rejected: 0 };
  },
});
