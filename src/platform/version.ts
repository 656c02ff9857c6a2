import { readFileSync } from 'node:fs';
import { parseRecord } from './json.ts';

export interface Version {
  readonly version: string;
  /** The Git commit that this build was made from, or an empty string if unknown. */
  readonly commit: string;
}

/** Returns the running version of Starling. `scripts/build.mjs` records the commit in the build output. */
export function readVersion(): Version {
  return { version: readField('../../package.json', 'version'), commit: readField('../../dist/build.json', 'commit') };
}

function readField(file: string, name: string): string {
  try {
    const value = parseRecord(readFileSync(new URL(file, import.meta.url), 'utf8'))?.[name];
    return typeof value === 'string' ? value : '';
  } catch {
    return '';
  }
}
