import type { UserId } from '../../../events/ids.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { isHidden } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/live-schema.ts';
import type { PostId } from '../../model/post-id.ts';
import { isInAudience } from '../../visibility/sql.ts';
import type { AnswerRule } from './events.ts';
import { isHiddenAnswer, mayHide, ruleAdmits, starterOf, threadOf } from './rules.ts';
import { loaderOfPosts } from '../../model/post-loader.ts';

/** The thread of a post, for one viewer. */
export interface ThreadStanding {
  readonly threadId: PostId;
  readonly rule: AnswerRule;
  readonly mayAnswer: boolean;
  readonly began: boolean;
  readonly left: boolean;
}

/** The place of a post in its thread, for one viewer. Every id has one. */
export interface ThreadLine {
  readonly id: PostId;
  readonly parentId: PostId | null;
  readonly deleted: boolean;
  /** Its author is muted, blocked or away, or it is closed to the viewer. */
  readonly unwanted: boolean;
  readonly hidden: boolean;
  readonly viewerMayHide: boolean;
  readonly viewerMayUnhide: boolean;
}

const wanted = 'unnest($1::uuid[]) with ordinality as wanted (id, number)';

export const loadStanding = loaderOfPosts<ThreadStanding>(
  'thread-standing',
  `select thread.id as "threadId", coalesce(said.rule, 'everybody') as rule,
    $2::uuid is not null and (said.rule is null
      or ${ruleAdmits('$2', `exists (select from ${live}.follows where follower = said.starter and followee = $2)`)}) as "mayAnswer",
    coalesce(${starterOf('wanted.id')} = $2, false) as began,
    exists (select from ${live}.left_threads where user_id = $2 and thread_id = thread.id) as left
  from ${wanted} cross join lateral (select ${threadOf('wanted.id')} as id offset 0) thread
  left join lateral (select * from ${live}.answer_rules where thread_id = thread.id order by place desc limit 1) said on true
  order by wanted.number`,
);

export const loadLine = loaderOfPosts<ThreadLine>(
  'thread-lines',
  `select wanted.id, (select parent_id from ${live}.thread_links where post_id = wanted.id) as "parentId", posts.id is null as deleted,
    ${isHidden('$2::uuid', 'posts.author_id')} or ${isInAudience('$2::uuid', 'posts')} is false as unwanted, state.hidden, state.may as "viewerMayHide",
    state.hidden and coalesce(
      (select bool_or(user_id = $2) from ${live}.hidden_answers where post_id = wanted.id and hides),
      ${starterOf('wanted.id')} = $2, false) as "viewerMayUnhide"
  from ${wanted} left join ${live}.posts on posts.id = wanted.id
  cross join lateral (select ${isHiddenAnswer('posts.id')} as hidden, ${mayHide('$2')} as may offset 0) state
  order by wanted.number`,
);

/** The newest answers of `author` that the viewer may hide, and has not hidden. */
export async function findAnswersToHide(session: Session, viewer: UserId, author: UserId, count: number): Promise<PostId[]> {
  const found = await session.query<{ id: PostId }>({
    name: 'answers-to-hide',
    text: `select id from ${live}.posts where author_id = $2 and in_reply_to is not null and ${mayHide('$1::uuid')}
      and not exists (select from ${live}.hidden_answers where post_id = posts.id and user_id = $1 and hides) order by place desc limit $3`,
    values: [viewer, author, count],
  });
  return found.map(({ id }) => id);
}
