import type { MediaStore } from '../../../media/store/media-store.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { translatorOf } from '../../../i18n/catalogue.ts';
import type { Language } from '../../../i18n/text.ts';
import type { LogId } from '../../../events/ids.ts';
import type { Image } from '../values/image.ts';
import type { UserRow } from '../rows/user-row.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';
import type { EvidenceServices } from '../read-event.ts';

/** The interface of a feature's `export.ts`, which adds data to a user's archive. Never export credentials. */
export interface Exporter {
  files?(source: ExportSource): AsyncIterable<ExportedFile> | Iterable<ExportedFile>;
  /** Properties of `private.json`. They are held in memory, so use `files` for anything that can be large. */
  privateData?(source: ExportSource): Promise<object>;
  /** The images that `files` refers to. */
  images?(source: ExportSource): AsyncIterable<Image>;
}

export interface ExportedFile {
  readonly name: string;
  /** If set, the archive's index page links to the file under this title. */
  readonly title?: string | undefined;
  /** Consumed completely before the next file is requested. */
  readonly content: string | AsyncIterable<string | Buffer>;
}

/** The user being exported, and the services that exporters need. */
export interface ExportSource {
  readonly user: UserRow;
  readonly database: Database;
  readonly logId: LogId;
  readonly evidenceLog: EvidenceServices['evidenceLog'];
  readonly namespace: string;
  readonly numericIds: NumericIds;
  readonly store: MediaStore | undefined;
  readonly publicUrl: string;
  readonly siteName: string;
  /** Whether only members can read the site, so that `PUBLIC` does not mean everyone. */
  readonly isClosedSite: boolean;
  /** The language of the HTML pages. */
  readonly language: Language;
  readonly t: ReturnType<typeof translatorOf>;
  /** The images in the archive, by id. They are written before all other files. */
  readonly images: Map<string, { readonly path: string; readonly type: string }>;
}
