import type { Picture } from '../picture.ts';
import { html } from '../../../platform/html.ts';
import type { Content } from '../../../platform/html.ts';
import type { ExportSource } from './exporter.ts';

/** In ActivityStreams. */
export function imageOf(source: ExportSource, picture: Picture | null | undefined): object | undefined {
  const file = picture && source.pictures.get(picture.id);
  if (!file) return undefined;
  const { description: name, blurhash, width, height, focus } = picture;
  return { type: 'Image', mediaType: file.type, url: file.path, name, blurhash, width, height, focalPoint: focus && [focus.x, focus.y] };
}

/** In a page. */
export function imageTagOf(source: ExportSource, picture: Picture | null | undefined): Content {
  const file = picture && source.pictures.get(picture.id);
  return (
    file && html`<img src="${file.path}" width="${picture.width}" height="${picture.height}" alt="${picture.description}" loading="lazy" />`
  );
}
