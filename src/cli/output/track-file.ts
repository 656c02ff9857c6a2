import { open, type FileHandle } from 'node:fs/promises';
import type { Message } from '../../network/monitoring/trackers/message.ts';
import { UsageError } from '../../config/usage-error.ts';
import { jsonDocument } from '../../text/control-characters.ts';
import { csvLine } from '../../network/model/export/csv.ts';

/** The output file for matching messages. */
export interface TrackFile {
  write(messages: readonly Message[]): Promise<void>;
  close(): Promise<void>;
}

// Without the byte order mark, spreadsheets assume a different encoding.
const header = `\uFEFF${csvLine(['time', 'author', 'text', 'id'])}`;
/** Matches the header even if an editor has removed the byte order mark or the quotes. */
const headerPattern = /^\uFEFF?"?time"?,"?author"?,"?text"?,"?id"?(?:\r?\n|$)/;

/**
 * Opens the file for appending, as CSV if its name ends in .csv and otherwise as NDJSON.
 * @throws {UsageError} if the file has other content.
 */
export async function openTrackFile(path: string): Promise<TrackFile> {
  const isCsv = /\.csv$/i.test(path);
  const file = await open(path, 'a+').catch((cause: Error) => {
    throw new UsageError(`--out: ${cause.message}`, { cause });
  });
  const { beginning, endsWithNewline } = await inspectFile(file);
  if (beginning !== '' && !(isCsv ? headerPattern : /^\{/).test(beginning)) {
    await file.close();
    throw new UsageError(`--out: ${path} already exists and was not written by this command: choose another name or move the file`);
  }
  if (beginning === '' && isCsv) await file.appendFile(header);
  if (!endsWithNewline) await file.appendFile('\n');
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

/** Reads the start of the file and checks for a final newline. Pipes and devices count as empty. */
async function inspectFile(file: FileHandle): Promise<{ beginning: string; endsWithNewline: boolean }> {
  const { size } = await file.stat();
  if (size === 0) return { beginning: '', endsWithNewline: true };
  const [first, last] = [Buffer.alloc(100), Buffer.alloc(1)];
  const { bytesRead } = await file.read(first, 0, first.length, 0);
  await file.read(last, 0, 1, size - 1);
  return { beginning: first.toString('utf8', 0, bytesRead), endsWithNewline: last[0] === 0x0a };
}
