import type { ExportSource, ExportedFile } from '../../model/export/exporter.ts';
import { type Removal, removedPostTime, selectRemovals } from './queries.ts';
import { decodeData } from '../../model/values/data.ts';
import { hasRows, readBatches } from '../../model/export/batches.ts';
import { toCollectionFile } from '../../model/export/activity-streams.ts';
import { toIsoTime } from '../../../platform/iso-time.ts';

/** No importer reads this file, because it would publish the posts again. */
export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const own = `${selectRemovals('null::bigint')} where removal.author_id = $1`;
  if (!(await hasRows(source, own))) return;
  yield toCollectionFile('removed_posts.json', readBatches<Removal>(source, own), (post) => ({
    published: toIsoTime(removedPostTime(post)),
    text: post.text,
    contentWarning: post.contentWarning,
    pollOptions: post.poll?.options,
    data: decodeData(post.data ?? undefined),
    removedAt: toIsoTime(post.removedAt),
    reason: post.reason,
  }));
}
