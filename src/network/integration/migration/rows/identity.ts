import { postIdMark, type MigrationRow, type RowType } from './types.ts';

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

/** The time as of which a row is true, if it says so. */
export const versionOf = ({ updatedAt, createdAt }: MigrationRow): number | undefined => updatedAt ?? createdAt;

/** A user, a channel or a post never returns. Anything else can end and begin again. */
export const isFinal = (row: MigrationRow): boolean => row.deleted === true && 'id' in row;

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
