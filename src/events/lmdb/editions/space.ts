import { limits } from '../../../config/limits.ts';
import type { EditionFiles } from './files.ts';

/** Returns an explanation if writing this many bytes to a draft would leave too little disk space for appends. */
export async function findSpaceShortage(files: EditionFiles, bytes: number): Promise<string | undefined> {
  const [free, needed] = [await files.freeBytes(), bytes + limits.draftFreeBytesMin];
  if (free >= needed) return undefined;
  const amounts = `${Math.floor(free / 1e6)} MB is free, but ${Math.ceil(needed / 1e6)} MB is needed`;
  return `there is not enough disk space for a copy of the event log (${amounts}): free some space and try again`;
}
