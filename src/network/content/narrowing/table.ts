import { plainArray } from '../../../projections/postgres/database.ts';
import type { AfterBatchHook } from '../../../projections/tables/create-projection.ts';
import { inSchema } from '../../../projections/tables/table-sql.ts';
import { readModelTable } from '../../model/declarations/table.ts';

/** The posts that everyone could read at first, and that are private now. A row outlives its post, which may be evidence. */
export const narrowedPosts = readModelTable({
  name: 'narrowed_posts',
  columns: { post_id: 'uuid not null', place: 'bigint not null', channel_id: 'uuid' },
  key: ['post_id'],
  addedBy: {
    PostNarrowed: ({ postId, visibility, channelId = null }) =>
      visibility === 'unlisted' ? [] : { post_id: postId, channel_id: channelId },
  },
  onAccountDeletion: { keepBecause: 'it does not identify any user' },
});

const tablesWithAccessKeys = ['channel_hashtags', 'history_hashtags'].flatMap((name) => [name, `hidden_${name}`]);

function updateSql(isWanted: string): string {
  const refile = (table: string) => `${table}_refiled as (update schema.${table} tagged set access_key = narrowed.channel_id from narrowed
    where tagged.post_id = narrowed.post_id and tagged.post_id ${isWanted} and narrowed.channel_id is not null)`;
  return `with narrowed as (select * from schema.narrowed_posts where post_id ${isWanted}), ${tablesWithAccessKeys.map(refile).join(', ')}
    update schema.picture_uses set open = false from narrowed
    where shown_by = narrowed.post_id and shown_by ${isWanted} and picture_uses.place < narrowed.place and open`;
}

/** Changes the tables in which a post has several rows. The event does not name their keys, so `changedBy` cannot reach them. */
export const narrowDependentRows: AfterBatchHook = {
  after: ['PostNarrowed'],
  statements(schema, commits) {
    const ids = commits.flatMap(({ events }) => events.flatMap((event) => (event.type === 'PostNarrowed' ? event.postId : [])));
    return [{ text: inSchema(updateSql('= any($1::uuid[])'), schema), values: [plainArray(ids)] }];
  },
  afterLoad: updateSql('is not null'),
};
