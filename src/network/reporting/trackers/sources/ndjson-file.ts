import { open, stat } from 'node:fs/promises';
import type { Clock } from '../../../../platform/clock.ts';
import { parseRecord } from '../../../../platform/json.ts';
import { BatchBuilder } from '../message.ts';
import type { Batch, Source } from '../message.ts';
import { storableTime } from '../storable.ts';

/** How often the file is looked at for more lines, and how much is read at once. */
const lookEveryMs = 300;
const readBytes = 1024 * 1024;

/**
 * A file to which another program adds lines, each a JSON object with a `text`, and perhaps `id`, `author` and `createdAt`. The cursor is the number of
 * bytes that were read. A file that has become shorter was begun again.
 */
export function ndjsonFile(path: string, clock: Clock): Source {
  return {
    now: async () => String((await stat(path).catch(() => ({ size: 0 }))).size),
    async *read(cursor, signal) {
      let at = Number(cursor ?? 0);
      // Begun again while nobody read it: nobody knows what it had until then.
      let missed = (await stat(path)).size < at ? 1 : 0;
      while (!signal.aborted) {
        const { size } = await stat(path);
        if (size < at) at = 0;
        const lines = size > at ? await readLines(path, at) : undefined;
        if (lines === undefined) {
          await clock.sleep(lookEveryMs, signal);
          continue;
        }
        const batch = batchOf(lines.text, at, lines.end, clock.now());
        yield { ...batch, dropped: batch.dropped + missed };
        missed = 0;
        at = lines.end;
      }
    },
  };
}

/** Whole lines from a place on; undefined while the last one is unfinished. */
async function readLines(path: string, at: number): Promise<{ text: string; end: number } | undefined> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(readBytes), 0, readBytes, at);
    const end = buffer.subarray(0, bytesRead).lastIndexOf(0x0a) + 1;
    // One line that fills everything is no message.
    if (end === 0) return bytesRead === readBytes ? { text: '', end: at + bytesRead } : undefined;
    return { text: buffer.toString('utf8', 0, end), end: at + end };
  } finally {
    await file.close();
  }
}

function batchOf(text: string, from: number, end: number, now: number): Batch {
  const batch = new BatchBuilder();
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    if (line.trim() === '') continue;
    const { id, author, text: said, createdAt } = parseRecord(line.trim()) ?? {};
    if (typeof said !== 'string') {
      batch.dropped += 1;
      continue;
    }
    const name = typeof author === 'string' ? author : '';
    batch.add({
      // A file that was begun again has other lines at the same places.
      id: typeof id === 'string' || typeof id === 'number' ? String(id) : `${now}-${from}-${index}`,
      authorId: name,
      authorName: name,
      text: said,
      createdAt: storableTime(createdAt, now),
    });
  }
  return batch.build(String(end));
}
