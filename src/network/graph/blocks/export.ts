import { toLines } from '../../model/export/batches.ts';
import type { ExportedFile, ExportSource } from '../../model/export/exporter.ts';
import { renderPages } from '../../model/export/pages.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { addressLine, relatedUsers, userLink } from '../relationships/export-users.ts';

export async function* files(source: ExportSource): AsyncGenerator<ExportedFile> {
  const { t } = source;
  const blocked = () => relatedUsers(source, 'blocks', 'blocker', 'blocked');
  const muted = () => relatedUsers(source, 'mutes', 'muter', 'muted');
  yield* renderPages(source, 'blocked', t('blocks.blocked'), blocked(), userLink(source));
  yield* renderPages(source, 'muted', t('mutes.muted'), muted(), userLink(source));
  yield { name: 'blocked_accounts.csv', content: toLines(blocked(), addressLine(source)) };
  yield { name: 'muted_accounts.csv', content: toLines(muted(), addressLine(source, ',true'), 'Account address,Hide notifications') };
}

export async function privateData({ database, user }: ExportSource): Promise<object> {
  const timedMutes = await database.query<{ handle: string; until: number }>({
    text: `select handle, until::float8 from ${live}.mute_ends join ${live}.users on users.id = muted where muter = $1 and not ${isInactive('users.id')}`,
    values: [user.id],
  });
  return { mutedAccountsUntil: Object.fromEntries(timedMutes.map(({ handle, until }) => [handle, new Date(until)])) };
}
