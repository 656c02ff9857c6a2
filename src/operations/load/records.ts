import { createWriteStream, type WriteStream } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { finished } from 'node:stream/promises';
import type { CommandRecord, PushRecord } from '../verify/records.ts';

/**
 * Records command outcomes and subscription events for `starling verify --acknowledged … --pushes …`, and the measurements of each second.
 */
export interface Records {
  command(record: CommandRecord): void;
  push(record: PushRecord): void;
  second(second: object): void;
  close(): Promise<void>;
}

/** Creates the three record files in `folder`. Returns undefined if no folder is given. */
export async function openRecords(folder: string | undefined): Promise<Records | undefined> {
  if (folder === undefined) return undefined;
  await mkdir(folder, { recursive: true });
  const files = ['acknowledged.ndjson', 'pushes.ndjson', 'seconds.ndjson'].map((name) => createWriteStream(join(folder, name)));
  const [commands, pushes, seconds] = files as [WriteStream, WriteStream, WriteStream];
  return {
    command: (record) => void commands.write(`${JSON.stringify(record)}\n`),
    push: (record) => void pushes.write(`${JSON.stringify(record)}\n`),
    second: (second) => void seconds.write(`${JSON.stringify(second)}\n`),
    async close() {
      await Promise.all(files.map((file) => finished(file.end())));
    },
  };
}
