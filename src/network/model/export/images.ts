import type { Image } from '../values/image.ts';
import { html, type Content } from '../../../platform/html.ts';
import type { ExportSource } from './exporter.ts';

/** Returns an ActivityStreams `Image`, `Video` or `Audio`, or undefined if the archive does not contain the file. */
export function toImageObject(source: ExportSource, image: Image | null | undefined): object | undefined {
  const file = image && source.images.get(image.id);
  if (!file) return undefined;
  const { description: name, blurhash, width, height, focus, playback } = image;
  const kind = playback
    ? { type: playback.type === 'video' ? 'Video' : 'Audio', duration: `PT${playback.durationMs / 1_000}S` }
    : { type: 'Image' };
  return { ...kind, mediaType: file.type, url: file.path, name, blurhash, width, height, focalPoint: focus && [focus.x, focus.y] };
}

export function renderImage(source: ExportSource, image: Image | null | undefined): Content {
  const file = image && source.images.get(image.id);
  if (!file) return undefined;
  if (image.playback?.type === 'audio')
    return html`<audio src="${file.path}" title="${image.description}" controls preload="none"></audio>`;
  if (image.playback) return html`<video src="${file.path}" title="${image.description}" controls preload="metadata"></video>`;
  return html`<img src="${file.path}" width="${image.width}" height="${image.height}" alt="${image.description}" loading="lazy" />`;
}
