import { postIdMark, type Common, type MigrationRow, type RowType } from './types.ts';

const identifyingFields: Readonly<Record<RowType, readonly string[]>> = {
  user: ['id'],
  channel: ['id'],
  block: ['blocker', 'blocked'],
  follow: ['follower', 'followee'],
  membership: ['user', 'channel'],
  post: ['id'],
  repost: ['user', 'post'],
  like: ['user', 'post'],
  record: ['user', 'collection', 'key'],
};

/** The JSON of the fields that say what a row is about. The ledger stores its hash, so it must never change. */
export function identityOf(row: { readonly type: RowType; readonly id?: string; readonly key?: string }): string {
  return JSON.stringify(row, ['type', ...identifyingFields[row.type], ...(row.key?.includes(postIdMark) ? ['post'] : [])]);
}

/** Orders the rows about one thing by the time as of which they are true. Undefined for a row without a time. The ledger stores it. */
export function versionOf(row: Omit<Common, 'line'>): number | undefined {
  const time = row.updatedAt ?? row.createdAt;
  if (time === undefined || 'id' in row) return time;
  // Within one instant, an earlier period changes and ends, and then a new one begins and ends.
  const isNewPeriod = (row.createdAt ?? time) >= time;
  return 4 * time + (isNewPeriod ? 2 : 0) + (row.deleted ? 1 : 0);
}

/** The earliest `updatedAt` with which a deleted row that has neither an id nor `createdAt` is newer than `version`. */
export const endTimeAfter = (version: number): number => Math.floor((version + 1) / 4);

/** The row deletes a user, a channel or a post. Anything else only ends, and can begin again. */
export const isDeletion = (row: MigrationRow): boolean => row.deleted === true && 'id' in row;

/** Such a row can let a user read private posts. */
export const grantsAccess = (row: MigrationRow): boolean =>
  !row.deleted && (row.type === 'follow' || (row.type === 'membership' && row.role !== 'BANNED'));

/** The row says from when until when something such as a membership lasted, which stays true if it has begun again since. */
export const isPastPeriod = ({ deleted, createdAt, updatedAt }: MigrationRow): boolean =>
  deleted === true && createdAt !== undefined && updatedAt !== undefined;

/** The ids that a row refers to. */
export function referencesOf(row: MigrationRow): Readonly<Record<'user' | 'channel' | 'post', readonly string[]>> {
  const listOf = (id: string | undefined) => (id === undefined ? [] : [id]);
  const none = { user: [], channel: [], post: [] };
  if (row.type === 'user' || row.type === 'channel') return none;
  if (row.type === 'post')
    return { user: [...listOf(row.author), ...row.mentions], channel: listOf(row.channel), post: listOf(row.inReplyTo) };
  if (row.type === 'follow') return { ...none, user: [row.follower, row.followee] };
  if (row.type === 'block') return { ...none, user: [row.blocker, row.blocked] };
  if (row.type === 'membership') return { ...none, user: [row.user], channel: [row.channel] };
  return { ...none, user: [row.user], post: listOf(row.post) };
}
