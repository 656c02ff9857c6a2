import type { UserId } from '../../events/ids.ts';
import type { Session } from '../../projections/postgres/database.ts';
import type { UserSql } from '../blocks/hidden.ts';
import { live } from '../live-schema.ts';

export interface MutedWord {
  readonly word: string;
  readonly pattern: string;
}

/** The latest first. */
export function findMutedWords(session: Session, user: UserId) {
  return session.query<MutedWord & { until: number | null }>({
    name: 'muted-words',
    text: `select word, pattern, until::float8 from ${live}.muted_words where user_id = $1 order by place desc`,
    values: [user],
  });
}

/** Of everybody, in parts of whole users. Empty behind the last one. */
export function findMutedWordsAfter(session: Session, user: UserId | undefined) {
  return session.query<{ user_id: UserId; words: MutedWord[] }>({
    text: `select user_id, json_agg(json_build_object('word', word, 'pattern', pattern) order by place desc) as words
      from ${live}.muted_words where user_id > $1 group by user_id order by user_id limit 2000`,
    values: [user ?? '00000000-0000-0000-0000-000000000000'],
  });
}

/** SQL of a boolean, for a post that tells somebody. That most people mute no word is found out once for the whole statement. */
export function hasMutedWord(viewer: UserSql, post: `${string}.${string}`): string {
  const muted = `select from ${live}.muted_words where muted_words.user_id = ${viewer}`;
  return `(exists (${muted}) and coalesce((
    select exists (${muted} and strpos(post_patterns.pattern, muted_words.pattern) > 0)
    from ${live}.post_patterns where post_patterns.post_id = ${post}), false))`;
}
