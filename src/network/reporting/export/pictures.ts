import { live } from '../../model/live-schema.ts';
import type { Picture } from '../../model/picture.ts';
import { html } from '../../../platform/html.ts';
import type { Content } from '../../../platform/html.ts';
import { batchesOf } from '../../model/export/part.ts';
import type { ExportedFile, Source } from '../../model/export/part.ts';

/** A picture whose file is lost is left out. @throws {MediaStoreUnavailable} */
export async function* pictures(source: Source): AsyncGenerator<ExportedFile> {
  for await (const { id } of shownPictures(source)) {
    const file = source.pictures.has(id) ? undefined : await source.store?.get(`${id}.original`);
    if (file === undefined) continue;
    const path = `media_attachments/${id}.${file.type === 'image/webp' ? 'webp' : 'jpg'}`;
    source.pictures.set(id, { path, type: file.type });
    yield { name: path, content: file.read() };
  }
}

async function* shownPictures(source: Source): AsyncGenerator<Picture> {
  for (const face of [source.user.avatar, source.user.header]) if (face) yield face;
  const select = `select place, media::json from ${live}.posts where author_id = $1 and media is not null
    union all select place, media::json from ${live}.messages where sender = $1 and media <> '[]'`;
  for await (const rows of batchesOf<{ media: Picture[] }>(source, select)) yield* rows.flatMap(({ media }) => media);
}

/** In ActivityStreams. */
export function imageOf(source: Source, picture: Picture | null | undefined): object | undefined {
  const file = picture && source.pictures.get(picture.id);
  if (!file) return undefined;
  const { description: name, blurhash, width, height, focus } = picture;
  return { type: 'Image', mediaType: file.type, url: file.path, name, blurhash, width, height, focalPoint: focus && [focus.x, focus.y] };
}

/** In a page. */
export function imageTagOf(source: Source, picture: Picture | null | undefined): Content {
  const file = picture && source.pictures.get(picture.id);
  return (
    file && html`<img src="${file.path}" width="${picture.width}" height="${picture.height}" alt="${picture.description}" loading="lazy" />`
  );
}
