import { open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import type { Message } from '../../network/reporting/trackers/message.ts';
import { UsageError } from '../../config/usage-error.ts';
import { jsonDocument } from '../../text/control-characters.ts';
import { csvLine } from '../../network/model/export/csv.ts';

/** Where kept messages are written. */
export interface TrackFile {
  write(messages: readonly Message[]): Promise<void>;
  close(): Promise<void>;
}

// Spreadsheets take other encodings for granted without the mark.
const header = `\uFEFF${csvLine(['time', 'author', 'text', 'id'])}`;
/** The same, also without what an editor may have taken away. */
const beginsAsTable = /^\uFEFF?"?time"?,"?author"?,"?text"?,"?id"?(?:\r?\n|$)/;

/**
 * As CSV if the name ends so, otherwise as lines of JSON. Goes on behind what an earlier run has kept.
 * @throws {UsageError} for a file with something else.
 */
export async function openTrackFile(path: string): Promise<TrackFile> {
  const isCsv = /\.csv$/i.test(path);
  const file = await open(path, 'a+').catch((cause: Error) => {
    throw new UsageError(`--out: ${cause.message}`, { cause });
  });
  const { beginning, isWhole } = await lookInto(file);
  if (beginning !== '' && !(isCsv ? beginsAsTable : /^\{/).test(beginning)) {
    await file.close();
    throw new UsageError(`--out: ${path} is there, and was not written by this command: choose another name, or move it away`);
  }
  if (beginning === '' && isCsv) await file.appendFile(header);
  if (!isWhole) await file.appendFile('\n');
  return {
    async write(messages) {
      const lines = messages.map(({ createdAt, authorName, text, id }) => {
        const time = new Date(createdAt).toISOString();
        return isCsv ? csvLine([time, authorName, text, id]) : `${jsonDocument({ time, author: authorName, text, id }, 0)}\n`;
      });
      if (lines.length > 0) await file.appendFile(lines.join(''));
    },
    close: () => file.close(),
  };
}

/** How a file begins, and whether its last line has an end. Pipes and devices have nothing to look at. */
async function lookInto(file: FileHandle): Promise<{ beginning: string; isWhole: boolean }> {
  const { size } = await file.stat();
  if (size === 0) return { beginning: '', isWhole: true };
  const [first, last] = [Buffer.alloc(100), Buffer.alloc(1)];
  const { bytesRead } = await file.read(first, 0, first.length, 0);
  await file.read(last, 0, 1, size - 1);
  return { beginning: first.toString('utf8', 0, bytesRead), isWhole: last[0] === 0x0a };
}
