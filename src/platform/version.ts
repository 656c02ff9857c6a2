import { readFileSync } from 'node:fs';
import { parseRecord } from './json.ts';

export interface Version {
  readonly version: string;
  /** Of the source that it was built from; empty where that is not known. */
  readonly commit: string;
}

/** Of this Starling. `scripts/build.mjs` writes the commit beside what it builds. */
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
