import type { MediaStore } from '../../../media/store/media-store.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { translatorOf } from '../../../i18n/catalogue.ts';
import type { Language } from '../../../i18n/text.ts';
import type { LogId } from '../../../events/ids.ts';
import type { UserRow } from '../rows.ts';

/** The files that one subject adds to an export. `archive.ts` has the list. */
export type Part = (source: Source) => AsyncIterable<ExportedFile> | Iterable<ExportedFile>;

export interface ExportedFile {
  readonly name: string;
  /** With a title, the first page links to it. */
  readonly title?: string | undefined;
  /** It is read to its end before the next file is asked for. */
  readonly content: string | AsyncIterable<string | Buffer>;
}

/** Whose export it is, and where its parts find things. */
export interface Source {
  readonly user: UserRow;
  readonly database: Database;
  readonly logId: LogId;
  readonly store: MediaStore | undefined;
  readonly publicUrl: string;
  readonly siteName: string;
  /** Of the pages. */
  readonly language: Language;
  readonly t: ReturnType<typeof translatorOf>;
  /** By id, the pictures that the archive has. They come first. */
  readonly pictures: Map<string, { readonly path: string; readonly type: string }>;
}

export const batchSize = 500;

/**
 * The rows of `select`, the newest first. It has a unique column `place`, and `$1` is the user.
 * No transaction stays open, since a download may take an hour.
 */
export async function* batchesOf<Row extends object>({ database, user }: Source, select: string): AsyncGenerator<Row[]> {
  const text = `select * from (${select}) found where place < $2 order by place desc limit ${batchSize}`;
  for (let before = String(2n ** 63n - 1n); ;) {
    const rows = await database.query<Row & { place: string }>({ text, values: [user.id, before] });
    if (rows.length > 0) yield rows;
    if (rows.length < batchSize) return;
    before = rows.at(-1)!.place;
  }
}

/** A line for each row. */
export async function* linesOf<Row>(batches: AsyncIterable<Row[]>, lineOf: (row: Row) => string, header?: string): AsyncGenerator<string> {
  if (header !== undefined) yield `${header}\n`;
  for await (const rows of batches) yield rows.map((row) => `${lineOf(row)}\n`).join('');
}

export const activityStreams = [
  'https://www.w3.org/ns/activitystreams',
  {
    sensitive: 'as:sensitive',
    Hashtag: 'as:Hashtag',
    toot: 'http://joinmastodon.org/ns#',
    blurhash: 'toot:blurhash',
    focalPoint: { '@container': '@list', '@id': 'toot:focalPoint' },
    featured: { '@id': 'toot:featured', '@type': '@id' },
  },
];

/** An `OrderedCollection` of ActivityStreams. */
export function collectionOf<Row>(name: string, batches: AsyncIterable<Row[]>, itemOf: (row: Row) => unknown): ExportedFile {
  async function* write() {
    yield `{"@context":${JSON.stringify(activityStreams)},"id":"${name}","type":"OrderedCollection","orderedItems":[`;
    let count = 0;
    for await (const rows of batches) yield rows.map((row) => `${count++ === 0 ? '' : ','}\n${JSON.stringify(itemOf(row))}`).join('');
    yield `\n],"totalItems":${count}}\n`;
  }
  return { name, content: write() };
}
