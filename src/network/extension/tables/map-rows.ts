import type { Table } from '../../../../bin/extension.d.ts';
import { limits } from '../../../config/limits.ts';
import { audienceNameOf } from '../../content/posts/details.ts';
import { decodeData } from '../../model/values/data.ts';
import type { Changes } from './changes.ts';
import { columnTypes } from './column-types.ts';
import { isPlainObject } from '../../../platform/json.ts';

/** The columns that Starling adds. A post's row takes its time from `_posts`, because an edit does not include it. */
export interface Source {
  readonly id: string;
  readonly user_id: string;
  readonly post_id: string | null;
  readonly created_at?: Date;
}

export interface Skipped {
  readonly source: Source;
  /** This is stored, so it contains neither values nor an error's message, which can differ between versions of Node.js. */
  readonly reason: string;
  /** What `map` threw. */
  readonly error?: unknown;
}

class InvalidRow extends Error {}

/** Calls a table's `map` for each of its sources, and returns each valid row as JSON. It never throws. */
export function mapRows(table: Table, changes: Changes): { readonly rows: string[]; readonly skipped: Skipped[] } {
  const rows: string[] = [];
  const skipped: Skipped[] = [];
  for (const [source, map] of sourcesOf(table, changes)) {
    try {
      const row = map();
      if (row !== null && row !== undefined) rows.push(encodeRow(table, source, row));
    } catch (error) {
      skipped.push(error instanceof InvalidRow ? { source, reason: error.message } : { source, reason: 'map threw an error', error });
    }
  }
  return { rows, skipped };
}

/** Every call gets its own copy of the source, so a `map` that changes its argument affects nothing else. */
function* sourcesOf(table: Table, { posts, records }: Changes): Generator<[Source, map: () => unknown]> {
  if (table.from === 'posts') {
    for (const { event, userId } of posts.values()) {
      const { postId: id, text, details } = event;
      const visibility = audienceNameOf(details);
      if (visibility !== 'PUBLIC' && !(visibility === 'CHANNEL' ? table.includeChannels : table.includeNonPublic)) continue;
      const channelId = details?.channel?.id ?? null;
      yield [
        { id, user_id: userId, post_id: id },
        () => table.map({ id, userId, text, data: decodeData(details?.data), visibility, channelId, topics: [...(details?.topics ?? [])] }),
      ];
    }
    return;
  }
  for (const { event, userId, time } of records.values()) {
    const { recordId: id, collection, key, postId = null, data } = event;
    if (table.from !== `records:${collection}`) continue;
    const source = { id, user_id: userId, post_id: postId, created_at: new Date(time) };
    yield [source, () => table.map({ userId, key, postId, data: decodeData(data) })];
  }
}

function encodeRow(table: Table, source: Source, row: unknown): string {
  const promises = (isPlainObject(row) ? Object.values(row) : [row]).filter((value) => value instanceof Promise);
  // An unhandled rejection would end the process.
  for (const promise of promises) promise.catch(() => undefined);
  if (promises.length > 0) throw new InvalidRow('map returned a promise, but must be synchronous');
  if (!isPlainObject(row)) throw new InvalidRow('map must return a plain object or null');

  const values = Object.fromEntries(Object.entries(row).map(([column, value]) => [column, encodeValue(table, column, value)]));
  const textBytes = (column: string) => (table.columns[column] === 'text' ? Buffer.byteLength((values[column] ?? '') as string) : 0);
  for (const index of table.indexes ?? [])
    if (index.reduce((sum, column) => sum + textBytes(column), 0) > limits.extensionIndexedBytesMax)
      throw new InvalidRow(`the text in the index on ${index.join(', ')} must be at most ${limits.extensionIndexedBytesMax} bytes`);
  const json = JSON.stringify({ ...values, ...source });
  if (Buffer.byteLength(json) > limits.extensionRowBytesMax)
    throw new InvalidRow(`a row must be at most ${limits.extensionRowBytesMax} bytes as JSON`);
  return json;
}

function encodeValue({ columns }: Table, column: string, value: unknown): unknown {
  // If `map` passes data through, the name can be any text.
  if (!Object.hasOwn(columns, column))
    throw new InvalidRow(`map returned an undeclared column: ${/^\w{1,63}$/.test(column) ? column : 'its name is invalid'}`);
  if (value === null || value === undefined) return null;
  const { encode, expected } = columnTypes[columns[column]!];
  const encoded = encode(value);
  if (encoded === undefined) throw new InvalidRow(`"${column}" must be ${expected}`);
  return encoded;
}
