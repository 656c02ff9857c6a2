import type { MigrationOptions } from '../batch.ts';
import { named } from '../outcome.ts';
import { chooseRow, currentRows, isLaterVersion } from './duplicates.ts';
import type { MigrationRow, PostRow } from './types.ts';

/** Why none of the rows with one post's id can take precedence. */
export interface Ambiguity {
  readonly message: string;
  /** The post is clearly deleted, and only the audience that its placeholder would pass on to replies is in doubt. */
  readonly allowsDeletion: boolean;
}

/** `group` has the rows about one thing. */
export function findAmbiguity(group: readonly MigrationRow[], mode: MigrationOptions['mode']): Ambiguity | undefined {
  const rows = group.filter((row) => row.type === 'post');
  if (rows.length < 2) return undefined;
  const chosen = chooseRow(rows, mode);
  const what = named('post', chosen.id);
  const linesWith = ({ line }: PostRow) => `Lines ${Math.min(line, chosen.line)} and ${Math.max(line, chosen.line)}`;

  const survivor = chosen.deleted && rows.find((row) => !row.deleted && isOtherPost(chosen, row));
  if (survivor) {
    const message = `${linesWith(survivor)} give the ${what} different authors or dates, so it is neither written nor deleted. If they are one post, remove its live row. Otherwise, give each post its own id.`;
    return { message, allowsDeletion: false };
  }
  const rival = currentRows(rows, mode).find((row) => row !== chosen && mayRevealMore(chosen, row));
  if (rival === undefined) return undefined;
  const effect = chosen.deleted ? 'it is deleted if Starling has it, and otherwise its replies are held back' : 'neither is written';
  const message = `${linesWith(rival)} give the ${what} different authors, parents, mentions or audiences, so ${effect}. Send one row for each id.`;
  return { message, allowsDeletion: chosen.deleted === true };
}

/** A product may replace the author when it deletes a post. */
function isOtherPost(deletion: PostRow, live: PostRow): boolean {
  const differs = (name: 'author' | 'createdAt') => deletion[name] !== undefined && deletion[name] !== live[name];
  return differs('createdAt') || (differs('author') && !isLaterVersion(deletion, live));
}

/** Any author, channel or parent may be the private one. */
function mayRevealMore(row: PostRow, other: PostRow): boolean {
  const origins = ['author', 'channel', 'inReplyTo'] as const;
  const statesNoAudience = (each: PostRow) => each.visibility === undefined && origins.every((name) => each[name] === undefined);
  if (statesNoAudience(row) || statesNoAudience(other)) return false;
  if (origins.some((name) => row[name] !== other[name])) return true;
  // A mention can give its user access.
  if (!row.deleted && other.visibility !== 'PUBLIC' && row.mentions.some((id) => !other.mentions.includes(id))) return true;
  return row.visibility !== other.visibility && row.visibility !== 'FOLLOWERS' && other.visibility !== 'PUBLIC';
}
