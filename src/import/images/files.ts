import { access, constants, realpath, stat } from 'node:fs/promises';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import { limits } from '../../config/limits.ts';
import { MediaError } from '../../media/image.ts';
import type { Caption } from '../../network/model/values/image.ts';
import type { Folder } from '../folders/folder.ts';
import { clipFileTooLarge } from '../../media/clips/errors.ts';

/** A reference to an image in a table or an archive. */
export interface ImageReference extends Caption {
  /** A path relative to the folder of the table or archive. */
  readonly name: string;
  /** The archive that contains the image. Undefined for a table. */
  readonly folder?: Folder;
}

/**
 * Resolves the real path of an image. Tables are untrusted and the images get published, so the file must be inside the table's folder.
 * @throws {MediaError}
 */
export async function findImage(folder: string, name: string): Promise<string> {
  const named = requireInside(folder, resolve(folder, name.replaceAll('\\', '/')));
  const real = await realpath(named).catch(() =>
    throwNotFound('There is no such file next to the table. Separate several file names with "|".'),
  );
  const found = await stat(requireInside(await realpath(folder), real));
  if (!found.isFile()) throwNotFound('This is not a regular file. Give the path of the image itself.');
  if (found.size > limits.clipBytesMax) throw clipFileTooLarge();
  await access(real, constants.R_OK).catch(() => throwNotFound('Starling has no permission to read this file. Change its permissions.'));
  return real;
}

function requireInside(folder: string, path: string): string {
  const relativePath = relative(folder, path);
  return relativePath.split(sep)[0] === '..' || isAbsolute(relativePath)
    ? throwNotFound('This path is outside the folder of the table. Copy the image into that folder.')
    : path;
}

function throwNotFound(reason: string): never {
  throw new MediaError('media-not-found', reason);
}
