import { html } from '../../../platform/html.ts';
import { renderPages, createDateFormat } from '../../model/export/pages.ts';
import { readBatches, toLines } from '../../model/export/batches.ts';
import { toCollectionFile } from '../../model/export/activity-streams.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { selectActions, targetPostUrl, type ExportedAction } from '../posts/export-links.ts';

/** Only URLs are exported, so that other people can still delete what they wrote. */
export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const { t } = source;
  const dates = createDateFormat(source);
  const read = (table: string) => readBatches<ExportedAction>(source, selectActions(table));
  const link = (entry: ExportedAction) => targetPostUrl(source, entry)!;
  const renderRow = (entry: ExportedAction) =>
    html`<a href="${link(entry)}"><bdi>@${entry.other_handle}</bdi> · ${dates.format(entry.time)}</a>`;
  for (const [table, title] of Object.entries({ reposts: t('posts.reposts'), likes: t('posts.likes'), bookmarks: t('posts.bookmarks') }))
    yield* renderPages(source, table, title, read(table), renderRow);
  yield toCollectionFile('likes.json', read('likes'), link);
  yield toCollectionFile('bookmarks.json', read('bookmarks'), link);
  yield { name: 'bookmarks.csv', content: toLines(read('bookmarks'), link) };
}
