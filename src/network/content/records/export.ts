import { decodeData, type DataJson } from '../../model/values/data.ts';
import { readBatches, toLines } from '../../model/export/batches.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { RecordKey } from './keys.ts';

interface ExportedRecord extends RecordKey {
  readonly post_id: PostId | null;
  readonly data: DataJson | null;
  readonly time: number;
}

const ownRecords = `select place, collection, key, post_id, data, created_at::float8 as time from ${live}.records where user_id = $1`;

/** Most sites have no records, so the file is omitted when it would be empty. */
export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const found = await source.database.query({ text: `${ownRecords} limit 1`, values: [source.user.id] });
  if (found.length > 0) yield { name: 'records.ndjson', content: toLines(readBatches<ExportedRecord>(source, ownRecords), toLine) };
}

function toLine({ collection, key, post_id, data, time }: ExportedRecord): string {
  return JSON.stringify({ collection, key, postId: post_id, data: decodeData(data), createdAt: new Date(time).toISOString() });
}
