import { readBatches } from '../../model/export/batches.ts';
import { toCollectionFile } from '../../model/export/activity-streams.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { selectActions, targetPostUrl, type ExportedAction } from '../posts/export-links.ts';

export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const pins = readBatches<ExportedAction>(source, selectActions('pins', 'other.created_at'));
  yield toCollectionFile('featured.json', pins, (pin) => targetPostUrl(source, pin));
}
