import { countRecords } from '../archive/reading.ts';
import type { Folder } from '../folders/folder.ts';
import type { LeftOut } from '../left-out.ts';
import type { CheckContext } from '../population.ts';

/** Counts what else lies next to an `outbox.json`. These files are not needed, so one that is missing or damaged stops nothing. */
export async function countNotTaken(folder: Folder, takesMessages: boolean, context: CheckContext): Promise<LeftOut[]> {
  const files = (...names: string[]) => names.flatMap((name) => folder.file(name) ?? []);
  const reactions = await countRecords(files('likes.json', 'bookmarks.json', 'votes.json'), '$.orderedItems.*', context);
  return [
    { what: 'likes, bookmarks and votes', count: reactions },
    {
      what: 'direct messages, which only --messages imports',
      count: takesMessages ? 0 : await countRecords(files('messages.ndjson'), '$', context),
    },
  ];
}
