import { html } from '../../../platform/html.ts';
import { renderPages, createDateFormat } from '../../model/export/pages.ts';
import { readBatches, toLines } from '../../model/export/batches.ts';
import { toCollectionFile } from '../../model/export/activity-streams.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { selectActions, targetPostUrl, type ExportedAction } from '../posts/export-links.ts';

type Reaction = ExportedAction & { readonly emoji?: string | null };

const selects = {
  reposts: selectActions('reposts'),
  likes: selectActions('likes', undefined, 'mark.emoji'),
  bookmarks: selectActions('bookmarks'),
};

/** Only URLs are exported, so that other people can still delete what they wrote. */
export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const { t } = source;
  const dates = createDateFormat(source);
  const read = (select: string) => readBatches<Reaction>(source, select);
  const link = (entry: Reaction) => targetPostUrl(source, entry)!;
  const renderRow = (entry: Reaction) =>
    html`<a href="${link(entry)}"
      >${entry.emoji ? `${entry.emoji} ` : ''}<bdi>@${entry.other_handle}</bdi> · ${dates.format(entry.time)}</a
    >`;
  const titles = { reposts: t('posts.reposts'), likes: t('posts.likes'), bookmarks: t('posts.bookmarks') };
  for (const name of ['reposts', 'likes', 'bookmarks'] as const)
    yield* renderPages(source, name, titles[name], read(selects[name]), renderRow);
  yield toCollectionFile('likes.json', read(selects.likes), link);
  // Programs that read Mastodon's archives expect nothing but URLs in likes.json.
  yield toCollectionFile('reactions.json', read(`${selects.likes} and mark.emoji is not null`), (entry) => ({
    type: 'Like',
    object: link(entry),
    content: entry.emoji,
  }));
  yield toCollectionFile('bookmarks.json', read(selects.bookmarks), link);
  yield { name: 'bookmarks.csv', content: toLines(read(selects.bookmarks), link) };
}
