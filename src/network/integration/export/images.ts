import type { Image } from '../../model/values/image.ts';
import type { ExportedFile, Exporter, ExportSource } from '../../model/export/exporter.ts';
import { fileExtensions } from '../../../media/store/media-store.ts';

/**
 * Skips images whose file is missing.
 * @throws {MediaStoreUnavailable}
 */
export async function* imageFiles(source: ExportSource, exporters: readonly Exporter[]): AsyncGenerator<ExportedFile> {
  for await (const { id } of usedImages(source, exporters)) {
    const file = source.images.has(id) ? undefined : await source.store?.get(`${id}.original`);
    if (file === undefined) continue;
    const path = `media_attachments/${id}.${fileExtensions[file.type]}`;
    source.images.set(id, { path, type: file.type });
    yield { name: path, content: file.read() };
  }
}

async function* usedImages(source: ExportSource, exporters: readonly Exporter[]): AsyncGenerator<Image> {
  for (const image of [source.user.avatar, source.user.header]) if (image) yield image;
  for (const exporter of exporters) yield* exporter.images?.(source) ?? [];
}
