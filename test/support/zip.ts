import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';

// A different library from the ones that Starling writes and reads ZIP files with.

/** The text of one entry, or of all entries. */
export function readZip(file: string, name?: string): string {
  const entries = Object.values(unzipSync(readFileSync(file), { filter: (entry) => entry.name === (name ?? entry.name) }));
  if (entries.length === 0) throw new Error(`${file} does not contain ${name}`);
  return Buffer.concat(entries).toString();
}

export function extractZip(file: string, folder: string): void {
  for (const [name, content] of Object.entries(unzipSync(readFileSync(file)))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}
