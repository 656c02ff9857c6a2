import { countRecords } from '../archive/reading.ts';
import { type Folder, isSystemFile } from '../folders/folder.ts';
import type { Skipped } from '../skipped.ts';
import type { CheckContext } from '../user-index.ts';
import type { Origin } from './archived-account.ts';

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

/** The files that are imported or counted as skipped, and those that only present or repeat their content. */
const accountedFor = {
  outbox:
    /^(?:(?:outbox|actor|private|featured|likes|reactions|bookmarks|votes)\.json|(?:(?:following|blocked|muted)_accounts|followers|follows|lists|bookmarks)\.csv|messages\.ndjson)$/,
  twitter:
    /^(?:(?:note-|community-|twitter-circle-)?tweets?|tweet-headers|account|profile|manifest|protected-history|like|following|block|mute|direct-messages?(?:-group)?|article)(?:-part\d+)?\.js$|^tweets\.csv$/,
};

/** Returns the data files of an archive that nothing reads. */
export function findIgnoredFiles(network: Origin['network'], { names }: Folder): string[] {
  if (network === 'api') return [];
  const known = accountedFor[network === 'twitter' ? 'twitter' : 'outbox'];
  return names.filter((name) => /\.(?:js|json|ndjson|csv)$/.test(name) && !known.test(name) && !isSystemFile(name)).toSorted();
}
