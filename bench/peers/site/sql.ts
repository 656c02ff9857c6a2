import { v7 as newId } from 'uuid';
import { entitiesOf, startFullSql } from '../full-sql.ts';
import type { PostRow, SitePeer } from './site-peer.ts';
import { selectHome, selectNotifications, selectPosts, selectThread } from './sql-reads.ts';
import { addSiteTables } from './sql-tables.ts';
import { insertFollow, insertLike, insertPost, selectRepeatedPost } from './sql-writes.ts';

/** SQL with the same features, for the website's operations. Each takes one prepared statement, whose plan is reused. */
export async function startSiteSql(directory: string): Promise<SitePeer> {
  const base = await startFullSql(directory);
  const { pool } = base;
  const query = async <Row extends object>(name: string, text: string, ...values: unknown[]) =>
    (await pool.query<Row>({ name, text, values })).rows;

  // The page size is part of the statement, because the planner assumes that a parameter selects a tenth of the table.
  function paged(name: string, textFor: (count: number) => string) {
    const texts: string[] = [];
    return <Row extends object>(count: number, ...values: unknown[]) =>
      query<Row>(`${name} ${count}`, (texts[count] ??= textFor(count)), ...values);
  }
  const home = paged('home', selectHome);
  const thread = paged('thread', selectThread);
  const notifications = paged('notifications', selectNotifications);

  return {
    findSession: (token) => base.findSession(token),
    close: () => base.close(),
    async load(data) {
      await base.load(data);
      await addSiteTables(pool, data);
    },

    home: (viewer, count) => home(count, viewer),
    posts: (viewer, numbers) => query('posts', selectPosts, viewer, numbers),
    thread: (viewer, number, count) => thread(count, viewer, number),
    notifications: (viewer, count) => notifications(count, viewer),

    writes: {
      like: async (viewer, id) => only(await query('like', insertLike, viewer, id), 'This post does not exist.'),
      follow: async (viewer, handle) => only(await query('follow', insertFollow, viewer, handle), 'This user does not exist.'),
      async createPost(viewer, { text, inReplyTo, commandId = newId() }) {
        const { tags, handles } = entitiesOf(text);
        const [created] = await query<PostRow>('post', insertPost, viewer, newId(), text, commandId, tags, handles, inReplyTo);
        if (created) return created;
        return only(
          await query('repeated', selectRepeatedPost, viewer, commandId, text),
          'This idempotency key was used for another post.',
        );
      },
    },
  };
}

function only<Row>([row]: readonly Row[], messageIfNone: string): Row {
  if (row === undefined) throw new Error(messageIfNone);
  return row;
}
