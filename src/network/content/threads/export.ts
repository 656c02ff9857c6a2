import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { ExportSource } from '../../model/export/exporter.ts';
import { exportedPostUrl } from '../posts/export-links.ts';

/** The URLs of the replies that the user has hidden, so that they stay hidden when both people's exports are imported. */
export async function privateData(source: ExportSource): Promise<object> {
  const rows = await source.database.query<{ handle: string; place: string }>({
    text: `select handle, posts.place from ${live}.hidden_answers join ${live}.posts on posts.id = post_id
      join ${live}.users on users.id = author_id where user_id = $1 and hides and not ${isInactive('users.id')} order by posts.place`,
    values: [source.user.id],
  });
  return { hiddenReplies: rows.map(({ handle, place }) => exportedPostUrl(source, handle, place)) };
}
