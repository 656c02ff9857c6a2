import { readBatches, toLines } from '../../model/export/batches.ts';
import { csvCell } from '../../model/export/csv.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { live } from '../../model/sql/live-schema.ts';
import { fullAddress } from '../../../text/addresses.ts';
import { addressNameSql } from '../../model/sql/address-name.ts';

/** Notes about suspended accounts are included, because they are the author's own words. */
export function* files(source: ExportSource): Generator<ExportedFile> {
  const { host } = new URL(source.publicUrl);
  const notes = readBatches<{ name: string; text: string }>(
    source,
    `select note.place, ${addressNameSql} as name, note.text from ${live}.private_notes note join ${live}.users on users.id = note.other_id
      where note.user_id = $1`,
  );
  const content = toLines(notes, ({ name, text }) => `${fullAddress(name, host)},${csvCell(text)}`, 'Account address,Note');
  yield { name: 'private_notes.csv', content };
}
