import { countRecords } from '../archive/reading.ts';
import type { Folder } from '../folders/folder.ts';
import type { Skipped } from '../skipped.ts';
import type { CheckContext } from '../user-index.ts';

/** Counts the records next to an `outbox.json` that are not imported. Missing or damaged files are ignored. */
export async function countUnimported(folder: Folder, importsMessages: boolean, context: CheckContext): Promise<Skipped[]> {
  const files = (...names: string[]) => names.flatMap((name) => folder.file(name) ?? []);
  const reactions = await countRecords(files('likes.json', 'bookmarks.json', 'votes.json'), '$.orderedItems.*', context);
  return [
    { what: 'likes, bookmarks and votes', count: reactions },
    {
      what: 'direct messages, which only --messages imports',
      count: importsMessages ? 0 : await countRecords(files('messages.ndjson'), '$', context),
    },
  ];
}
