import { open, stat } from 'node:fs/promises';
import type { Clock } from '../../../../platform/clock.ts';
import { parseRecord } from '../../../../platform/json.ts';
import { BatchBuilder, type Batch, type Source } from '../message.ts';
import { storableTime } from '../storable.ts';

const pollMs = 300;
const readBytes = 1024 * 1024;

/**
 * Tails a file of JSON lines, each with `text` and optionally `id`, `author` and `createdAt`. The cursor is a byte offset. If the file
 * shrinks, it is read again from the start.
 */
export function ndjsonFile(path: string, clock: Clock): Source {
  return {
    now: async () => String((await stat(path).catch(() => ({ size: 0 }))).size),
    async *read(cursor, signal) {
      let offset = Number(cursor ?? 0);
      // The file was truncated while no one was reading it, so an unknown number of lines may be lost.
      let missed = (await stat(path)).size < offset ? 1 : 0;
      while (!signal.aborted) {
        const { size } = await stat(path);
        if (size < offset) offset = 0;
        const lines = size > offset ? await readLines(path, offset) : undefined;
        if (lines === undefined) {
          await clock.sleep(pollMs, signal);
          continue;
        }
        const batch = parseBatch(lines.text, offset, lines.end, clock.now());
        yield { ...batch, dropped: batch.dropped + missed };
        missed = 0;
        offset = lines.end;
      }
    },
  };
}

/** Reads complete lines from an offset. Returns undefined if there is no complete line yet. */
async function readLines(path: string, offset: number): Promise<{ text: string; end: number } | undefined> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(readBytes), 0, readBytes, offset);
    const end = buffer.subarray(0, bytesRead).lastIndexOf(0x0a) + 1;
    // Skip a line that fills the whole buffer.
    if (end === 0) return bytesRead === readBytes ? { text: '', end: offset + bytesRead } : undefined;
    return { text: buffer.toString('utf8', 0, end), end: offset + end };
  } finally {
    await file.close();
  }
}

function parseBatch(text: string, from: number, end: number, now: number): Batch {
  const batch = new BatchBuilder();
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    if (line.trim() === '') continue;
    const { id, author, text: body, createdAt } = parseRecord(line.trim()) ?? {};
    if (typeof body !== 'string') {
      batch.dropped += 1;
      continue;
    }
    const name = typeof author === 'string' ? author : '';
    batch.add({
      // Generated ids include the time, because offsets repeat after a truncation.
      id: typeof id === 'string' || typeof id === 'number' ? String(id) : `${now}-${from}-${index}`,
      authorId: name,
      authorName: name,
      text: body,
      createdAt: storableTime(createdAt, now),
    });
  }
  return batch.build(String(end));
}
