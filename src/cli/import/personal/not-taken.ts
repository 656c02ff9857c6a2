import { join } from 'node:path';
import type { LeftOut } from '../posts-file.ts';
import { readLines } from '../text/lines.ts';
import { readObject } from './account-files.ts';

const marks = 'likes, bookmarks, pins and votes, which name posts of the other network';
const people = 'blocks and mutes, which their owner has to set again';

/** Counts what else stands beside an `outbox.json`. These files are not needed, so one that is missing or damaged stops nothing. */
export function countNotTaken(folder: string, takesMessages: boolean): Promise<LeftOut[]> {
  const count = async (name: string, what: string, counter: (path: string) => Promise<number>) => ({
    what,
    count: await counter(join(folder, name)).catch(() => 0),
  });
  return Promise.all([
    ...['likes', 'bookmarks', 'featured', 'votes'].map((name) => count(`${name}.json`, marks, countItems)),
    ...['blocked', 'muted'].map((name) => count(`${name}_accounts.csv`, people, (path) => countLines(path, '@'))),
    ...(takesMessages ? [] : [count('messages.ndjson', 'messages, which only --messages FOLDER takes', (path) => countLines(path, '{'))]),
  ]);
}

async function countItems(path: string): Promise<number> {
  const { orderedItems } = await readObject(path);
  return Array.isArray(orderedItems) ? orderedItems.length : 0;
}

async function countLines(path: string, sign: string): Promise<number> {
  let count = 0;
  for await (const { lines } of readLines(path)) count += lines.filter((line) => line.includes(sign)).length;
  return count;
}
