import { readBatches, toLines } from '../../model/export/batches.ts';
import { csvCell } from '../../model/export/csv.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { live } from '../../model/sql/live-schema.ts';
import { fullAddress } from '../../../text/addresses.ts';

/** Notes about suspended accounts are included, because they are the author's own words. */
export function* files(source: ExportSource): Generator<ExportedFile> {
  const { host } = new URL(source.publicUrl);
  const notes = readBatches<{ handle: string; text: string }>(
    source,
    `select note.place, users.handle, note.text from ${live}.private_notes note join ${live}.users on users.id = note.other_id
      where note.user_id = $1`,
  );
  const content = toLines(notes, ({ handle, text }) => `${fullAddress(handle, host)},${csvCell(text)}`, 'Account address,Note');
  yield { name: 'private_notes.csv', content };
}
