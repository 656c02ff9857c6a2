import type { MediaStore } from '../../../media/store/media-store.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { translatorOf } from '../../../i18n/catalogue.ts';
import type { Language } from '../../../i18n/text.ts';
import type { LogId } from '../../../events/ids.ts';
import type { Picture } from '../picture.ts';
import type { UserRow } from '../user-row.ts';

/** What a feature's `export.ts` adds to a user's archive. Never export credentials. */
export interface Exporter {
  files?(source: ExportSource): AsyncIterable<ExportedFile> | Iterable<ExportedFile>;
  /** Properties of `private.json`. They are held in memory, so use `files` for anything that can be large. */
  privateData?(source: ExportSource): Promise<object>;
  /** The pictures that `files` refers to. */
  pictures?(source: ExportSource): AsyncIterable<Picture>;
}

export interface ExportedFile {
  readonly name: string;
  /** With a title, the first page links to it. */
  readonly title?: string | undefined;
  /** It is read to its end before the next file is asked for. */
  readonly content: string | AsyncIterable<string | Buffer>;
}

/** Whose export it is, and where its parts find things. */
export interface ExportSource {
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
