import { toIsoTime } from '../../../platform/iso-time.ts';
import { toCollectionFile } from '../../model/export/activity-streams.ts';
import { hasRows, readBatches } from '../../model/export/batches.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { live } from '../../model/sql/live-schema.ts';
import { decodeData } from '../../model/values/data.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { exportedPostUrl } from '../posts/export-links.ts';
import { authorIndexParts } from '../posts/tables.ts';
import { readVersions, sinceCorrection, withPolls, type Version } from './versions.ts';

const editedPosts = authorIndexParts
  .map((part) => `select id, place from ${live}.posts where author_id = $1 and ${part} and edit_count > 0`)
  .join(' union all ');

/** No importer reads this file, because the author has replaced these texts. */
export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  if (!(await hasRows(source, editedPosts))) return;
  yield toCollectionFile('earlier_versions.json', readEarlierVersions(source), (version) => ({
    post: version.url,
    published: toIsoTime(version.createdAt),
    text: version.text,
    contentWarning: version.contentWarning,
    pollOptions: version.poll?.options,
    altTexts: version.media?.map(({ description }) => description),
    data: decodeData(version.data),
  }));
}

async function* readEarlierVersions(source: ExportSource): AsyncGenerator<(Version & { readonly url: string })[]> {
  for await (const posts of readBatches<{ id: PostId; place: string }>(source, editedPosts))
    for (const { id, place } of posts) {
      const all = withPolls(await readVersions(source, id));
      const url = exportedPostUrl(source, source.user.handle, place);
      yield sinceCorrection(all, all.at(-1)?.createdAt ?? 0)
        .slice(1)
        .map((version) => ({ ...version, url }));
    }
}
