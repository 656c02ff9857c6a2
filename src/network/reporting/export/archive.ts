import type { Readable } from 'node:stream';
import { translatorOf } from '../../../i18n/catalogue.ts';
import { votes } from '../../content/polls/export.ts';
import { lists } from '../../feeds/lists/export.ts';
import { account, firstPage } from './account.ts';
import { messages } from './messages.ts';
import { style } from '../../model/export/pages.ts';
import type { ExportedFile, Part, Source } from '../../model/export/part.ts';
import { people } from './people.ts';
import { pictures } from './pictures.ts';
import { marks, posts } from './posts.ts';
import { zipOf } from './zip.ts';

/** What an export holds. A subject that keeps something of a person adds its part here. */
const parts: readonly Part[] = [
  // The others name their files.
  pictures,
  posts,
  votes,
  lists,
  marks,
  messages,
  people,
  account,
];

/** All of one person as a ZIP, laid out as Mastodon's archives are. */
export function archiveOf(wanted: Omit<Source, 't' | 'pictures'>): Readable {
  return zipOf(filesOf({ ...wanted, t: translatorOf(wanted.language), pictures: new Map() }));
}

async function* filesOf(source: Source): AsyncGenerator<ExportedFile> {
  const titles = new Map<string, string>();
  for (const part of parts) {
    for await (const file of part(source)) {
      if (file.title !== undefined) titles.set(file.name, file.title);
      yield file;
    }
  }
  yield firstPage(source, titles);
  yield style;
}
