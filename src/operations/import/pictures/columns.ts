import { dirname } from 'node:path';
import { limits } from '../../../config/limits.ts';
import { parseCaption } from '../../../network/instance/media/caption.ts';
import { type Layout, readRows, wholeName } from '../text/layout.ts';
import { isMissing } from '../text/missing.ts';
import type { Row } from '../text/rows.ts';
import { findPicture, type NamedPicture } from './files.ts';

export interface PictureColumns {
  /** With these columns, also where the first records of JSON lack them. */
  readonly layout: Layout;
  readonly names: number;
  readonly descriptions: number;
  /** If not, what the column names is only counted. */
  readonly hasFiles: boolean;
}

export interface PicturesOfPost {
  readonly pictures?: readonly NamedPicture[];
  /** How many more it names, which cannot be taken: films, web addresses. */
  readonly otherMedia?: number;
}

/** Exports have all sorts of things under these names. Such a column counts only if one of its files is there. */
const otherNames = /^(?:picture|media|images?|photos?)$/;
const descriptionNames = /^(?:(?:picture|media|image|photo) )?(?:descriptions?|alt|alt text)$/;

export async function findPictureColumns(path: string, table: Layout): Promise<PictureColumns | undefined> {
  const given = table.header ?? [];
  const header = table.records === undefined ? given : [...given, 'pictures', 'descriptions'];
  const all = header.map(wholeName);
  const found = { layout: { ...table, header }, descriptions: all.findIndex((name) => descriptionNames.test(name)), hasFiles: true };
  const own = all.indexOf('pictures');
  const others = own >= 0 && own < given.length ? [] : all.flatMap((name, column) => (otherNames.test(name) ? column : []));
  for (const names of others) if (await namesAFile(path, table, names)) return { ...found, names };
  if (own >= 0) return { ...found, names: own };
  return others.length === 0 ? undefined : { ...found, names: others[0]!, hasFiles: false };
}

async function namesAFile(path: string, layout: Layout, column: number): Promise<boolean> {
  for await (const { rows } of readRows(path, layout))
    for (const name of rows.flatMap((row) => namesIn(row[column])))
      if (isPictureName(name) && (await findPicture(dirname(path), name).catch(() => false))) return true;
  return false;
}

/** The pictures in a row, or what is wrong with them. */
export function parsePictures(row: Row, columns: PictureColumns): PicturesOfPost | string {
  const names = namesIn(row[columns.names]);
  if (names.length === 0) return {};
  const count = columns.hasFiles ? names.filter(isPictureName).length : 0;
  if (count === 0) return { otherMedia: names.length };
  if (count > limits.mediaPerPostMax) return `${count} pictures: a post has at most ${limits.mediaPerPostMax}`;
  const cell = row[columns.descriptions] ?? '';
  const descriptions = isMissing(cell) ? [] : names.length === 1 ? [cell] : cell.split('|');
  if (descriptions.length > names.length)
    return `${descriptions.length} descriptions for ${names.length} pictures: a "|" may only stand between two of them`;
  try {
    const pictures = names.flatMap((name, at) => (isPictureName(name) ? { name, ...parseCaption({ description: descriptions[at] }) } : []));
    return { pictures, otherMedia: names.length - count };
  } catch (error) {
    return (error as Error).message;
  }
}

function namesIn(cell = ''): string[] {
  const names = cell.split('|').map((name) => name.trim());
  return names.filter((name) => !isMissing(name) && !/^(?:|0|false|no|\[\])$/i.test(name));
}

/** Also of formats that the decoder refuses: it has the advice. */
function isPictureName(name: string): boolean {
  return /\.(?:jpe?g|jfif|png|webp|gif|avif|hei[cf]|svg|bmp|tiff?)$/i.test(name) && !/:\/\/|^\/\/|^www\./.test(name);
}
