import { access, constants, realpath, stat } from 'node:fs/promises';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import { limits } from '../../../config/limits.ts';
import { MediaRefused } from '../../../media/image.ts';
import type { Caption } from '../../../network/model/image.ts';
import type { Folder } from '../folders/folder.ts';

/** A picture as a table or an archive names it. */
export interface NamedPicture extends Caption {
  /** From the folder of that file. */
  readonly name: string;
  /** The archive that contains it. Absent for a table. */
  readonly folder?: Folder;
}

/** The real path of a picture. Tables come from strangers, and what they name is published: so it has to be in their folder. @throws {MediaRefused} */
export async function findPicture(folder: string, name: string): Promise<string> {
  const named = inside(folder, resolve(folder, name.replaceAll('\\', '/')));
  const real = await realpath(named).catch(() => refuse('There is no such file beside the table. Between two names stands a "|".'));
  const found = await stat(inside(await realpath(folder), real));
  if (!found.isFile()) refuse('This is no plain file. Name the picture itself.');
  if (found.size > limits.mediaBytesMax) throw new MediaRefused('media-file-too-large');
  await access(real, constants.R_OK).catch(() => refuse('Starling may not read this file. Change its permissions.'));
  return real;
}

function inside(folder: string, path: string): string {
  const way = relative(folder, path);
  return way.split(sep)[0] === '..' || isAbsolute(way)
    ? refuse('This leads out of the folder of the table. Copy the picture there.')
    : path;
}

function refuse(why: string): never {
  throw new MediaRefused('media-not-found', why);
}
