import { csvCell } from '../../model/export/csv.ts';
import { readBatches, toLines } from '../../model/export/batches.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { live } from '../../model/sql/live-schema.ts';
import { findLists, activeMembersOf } from './queries.ts';
import { fullAddress } from '../../../text/addresses.ts';
import { addressNameSql } from '../../model/sql/address-name.ts';

/** One line per member, in the format that Mastodon imports. */
export function* files(source: ExportSource): Generator<ExportedFile> {
  const { host } = new URL(source.publicUrl);
  const members = readBatches<{ title: string; name: string }>(
    source,
    `select listed.place, title, ${addressNameSql} as name from ${live}.lists
      cross join lateral (select place, member_id ${activeMembersOf('$1', 'lists.id')}) listed
      join ${live}.users on users.id = member_id where lists.owner_id = $1`,
  );
  yield { name: 'lists.csv', content: toLines(members, ({ title, name }) => `${csvCell(title)},${fullAddress(name, host)}`) };
}

export async function privateData({ database, user }: ExportSource): Promise<object> {
  const lists = await findLists(database, user.id);
  return {
    lists: lists.map(({ title }) => title),
    listReplyPolicies: Object.fromEntries(lists.map(({ title, replyPolicy }) => [title, replyPolicy])),
  };
}
