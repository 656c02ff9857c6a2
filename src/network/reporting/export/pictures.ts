import type { Image } from '../../model/image.ts';
import type { ExportedFile, Exporter, ExportSource } from '../../model/export/exporter.ts';

/** A picture whose file is lost is left out. @throws {MediaStoreUnavailable} */
export async function* pictureFiles(source: ExportSource, exporters: readonly Exporter[]): AsyncGenerator<ExportedFile> {
  for await (const { id } of shownPictures(source, exporters)) {
    const file = source.pictures.has(id) ? undefined : await source.store?.get(`${id}.original`);
    if (file === undefined) continue;
    const path = `media_attachments/${id}.${file.type === 'image/webp' ? 'webp' : 'jpg'}`;
    source.pictures.set(id, { path, type: file.type });
    yield { name: path, content: file.read() };
  }
}

async function* shownPictures(source: ExportSource, exporters: readonly Exporter[]): AsyncGenerator<Image> {
  for (const picture of [source.user.avatar, source.user.header]) if (picture) yield picture;
  for (const exporter of exporters) yield* exporter.pictures?.(source) ?? [];
}
