import type { ExportSource } from './exporter.ts';

export const batchSize = 500;

/**
 * Yields the rows of `select` in batches, newest first. The query must return a unique `place` column, and gets the user id as `$1`. No
 * transaction is held open, because a download may take an hour.
 */
export async function* readBatches<Row extends object>({ database, user }: ExportSource, select: string): AsyncGenerator<Row[]> {
  const text = `select * from (${select}) found where place < $2 order by place desc limit ${batchSize}`;
  for (let before = String(2n ** 63n - 1n); ;) {
    const rows = await database.query<Row & { place: string }>({ text, values: [user.id, before] });
    if (rows.length > 0) yield rows;
    if (rows.length < batchSize) return;
    before = rows.at(-1)!.place;
  }
}

export async function* toLines<Row>(batches: AsyncIterable<Row[]>, toLine: (row: Row) => string, header?: string): AsyncGenerator<string> {
  if (header !== undefined) yield `${header}\n`;
  for await (const rows of batches) yield rows.map((row) => `${toLine(row)}\n`).join('');
}

export async function hasRows({ database, user }: ExportSource, select: string): Promise<boolean> {
  return (await database.query({ text: `${select} limit 1`, values: [user.id] })).length > 0;
}
