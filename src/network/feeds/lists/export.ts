import { csvCell } from '../../model/export/csv.ts';
import { batchesOf, linesOf } from '../../model/export/part.ts';
import type { ExportedFile, Source } from '../../model/export/part.ts';
import { live } from '../../model/live-schema.ts';
import { presentMembersOf } from './queries.ts';

/** A line for each member, as Mastodon's import knows it. */
export function* lists(source: Source): Generator<ExportedFile> {
  const { host } = new URL(source.publicUrl);
  const members = batchesOf<{ title: string; handle: string }>(
    source,
    `select listed.place, title, handle from ${live}.lists
      cross join lateral (select place, member_id ${presentMembersOf('$1', 'lists.id')}) listed
      join ${live}.users on users.id = member_id where lists.owner_id = $1`,
  );
  yield { name: 'lists.csv', content: linesOf(members, ({ title, handle }) => `${csvCell(title)},${handle}@${host}`) };
}
