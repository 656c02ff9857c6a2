import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { ReplyRule } from './events.ts';
import { isOutsideChannel, ruleAllows, starterOf, threadOf } from './rules.ts';
import { createPostLoader } from '../../model/loaders/post-loader.ts';
import { forbiddenInteractions } from '../interaction-policies/rules.ts';
import type { LockAuthority } from '../thread-locks/events.ts';
import { lockOf } from '../thread-locks/queries.ts';

/** The thread of a post, from the viewer's perspective. */
export interface ThreadState {
  readonly threadId: PostId;
  readonly rule: ReplyRule;
  readonly lockedBy: LockAuthority | null;
  /** It ignores the lock. See `checkMayReply`. */
  readonly mayReply: boolean;
  readonly began: boolean;
  readonly left: boolean;
}

export const loadThreadState = createPostLoader<ThreadState>(
  'thread-standing',
  `select thread.id as "threadId", coalesce(reply_rule.rule, 'everybody') as rule, held.authority as "lockedBy",
    $2::uuid is not null and not ${isOutsideChannel('$2::uuid', 'wanted.id')} and 'reply' <> all(${forbiddenInteractions('wanted.id', '$2::uuid')}) and (reply_rule.rule is null
      or ${ruleAllows('$2', `exists (select from ${live}.follows where follower = reply_rule.starter and followee = $2)`)}) as "mayReply",
    coalesce(${starterOf('wanted.id')} = $2, false) as began,
    exists (select from ${live}.left_threads where user_id = $2 and thread_id = thread.id) as left
  from unnest($1::uuid[]) with ordinality as wanted (id, number) cross join lateral (select ${threadOf('wanted.id')} as id offset 0) thread
  left join lateral ${lockOf('thread.id')} held on true
  left join lateral (select * from ${live}.answer_rules where thread_id = thread.id order by place desc limit 1) reply_rule on true
  order by wanted.number`,
);
