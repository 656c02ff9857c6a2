import { batchesOf } from '../../model/export/batches.ts';
import { collectionOf } from '../../model/export/activity-streams.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { selectActions, targetPostUrl } from '../posts/export-links.ts';
import type { ExportedAction } from '../posts/export-links.ts';

export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const pins = batchesOf<ExportedAction>(source, selectActions('pins', 'other.created_at'));
  yield collectionOf('featured.json', pins, (pin) => targetPostUrl(source, pin));
}
