import { dirname } from 'node:path';
import { limits } from '../../config/limits.ts';
import { parseCaption } from '../../network/instance/media/caption.ts';
import { type Layout, readRows } from '../text/layout.ts';
import { isMissing, normalizeName } from '../../text/cells.ts';
import type { Row } from '../text/rows.ts';
import { findImage, type ImageReference } from './files.ts';

export interface ImageColumns {
  /** Includes the image columns even if the first records of a JSON file lack them. */
  readonly layout: Layout;
  readonly names: number;
  readonly descriptions: number;
  /** If false, the column's entries are only counted. */
  readonly hasFiles: boolean;
}

export interface PostImages {
  readonly images?: readonly ImageReference[];
  /** The number of attachments that cannot be imported, such as videos and URLs. */
  readonly otherMedia?: number;
}

/** Exports use these column names for many things, so such a column is imported only if it names an existing file. */
const ambiguousNames = /^(?:picture|media|images?|photos?)$/;
const descriptionNames = /^(?:(?:picture|media|image|photo) )?(?:descriptions?|alt|alt text)$/;

export async function findImageColumns(path: string, table: Layout): Promise<ImageColumns | undefined> {
  const given = table.header ?? [];
  const header = table.records === undefined ? given : [...given, 'pictures', 'descriptions'];
  const all = header.map(normalizeName);
  const found = { layout: { ...table, header }, descriptions: all.findIndex((name) => descriptionNames.test(name)), hasFiles: true };
  const own = all.indexOf('pictures');
  const others = own >= 0 && own < given.length ? [] : all.flatMap((name, column) => (ambiguousNames.test(name) ? column : []));
  for (const names of others) if (await namesExistingFile(path, table, names)) return { ...found, names };
  if (own >= 0) return { ...found, names: own };
  return others.length === 0 ? undefined : { ...found, names: others[0]!, hasFiles: false };
}

async function namesExistingFile(path: string, layout: Layout, column: number): Promise<boolean> {
  for await (const { rows } of readRows(path, layout))
    for (const name of rows.flatMap((row) => namesIn(row[column])))
      if (isImageName(name) && (await findImage(dirname(path), name).catch(() => false))) return true;
  return false;
}

/** Returns the images in a row, or an error message. */
export function parseImages(row: Row, columns: ImageColumns, countMax: number = limits.mediaPerPostMax): PostImages | string {
  const names = namesIn(row[columns.names]);
  if (names.length === 0) return {};
  const count = columns.hasFiles ? names.filter(isImageName).length : 0;
  if (count === 0) return { otherMedia: names.length };
  if (count > countMax) return `${count} images: a post can have at most ${countMax}`;
  const cell = row[columns.descriptions] ?? '';
  const descriptions = isMissing(cell) ? [] : names.length === 1 ? [cell] : cell.split('|');
  if (descriptions.length > names.length)
    return `${descriptions.length} descriptions for ${names.length} images: use "|" only to separate descriptions`;
  try {
    const images = names.flatMap((name, at) => (isImageName(name) ? { name, ...parseCaption({ description: descriptions[at] }) } : []));
    return { images, otherMedia: names.length - count };
  } catch (error) {
    return (error as Error).message;
  }
}

function namesIn(cell = ''): string[] {
  const names = cell.split('|').map((name) => name.trim());
  return names.filter((name) => !isMissing(name) && !/^(?:|0|false|no|\[\])$/i.test(name));
}

/** Also matches unsupported formats, so that the decoder can explain how to convert them. */
function isImageName(name: string): boolean {
  return /\.(?:jpe?g|jfif|png|webp|gif|avif|hei[cf]|svg|bmp|tiff?)$/i.test(name) && !/:\/\/|^\/\/|^www\./.test(name);
}
