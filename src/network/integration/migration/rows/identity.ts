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
  const valuesOf = (...names: string[]) => names.flatMap((name) => (Reflect.get(row, name) as string | string[] | undefined) ?? []);
  return {
    user: valuesOf('author', 'mentions', 'user', 'follower', 'followee', 'blocker', 'blocked'),
    channel: valuesOf('channel'),
    post: valuesOf('inReplyTo', 'post'),
  };
}
