import { readReleased } from '../sets.ts';
import type { Formats } from './describe.ts';

/** The formats of the latest release, whose numbers are closed. `scripts/record-formats.ts` writes the file. */
export const releasedFormats = JSON.parse(readReleased('formats.json')) as Formats & { readonly release: string };
