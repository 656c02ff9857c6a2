import { live } from '../../model/sql/live-schema.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import { hasChosen } from '../../identity/privacy/table.ts';
import type { AccountSummary } from '../../model/rows/summaries.ts';
import { isAuthorsHistory, isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';

/**
 * `posted_at` ignores restricted posts. The scan is limited to this many recent posts, because a private account may have thousands of
 * posts that are all restricted.
 */
const lastPostsMax = 20;

export const readAccountSummaries = sharedStatement<AccountSummary, 'ids'>(
  'account-facts',
  ['ids'],
  `select coalesce((select place from ${live}.users where id = wanted.id), 0) as place,
    exists (select from ${live}.locks where user_id = wanted.id and ended is null) as locked,
    exists (select from ${live}.moderators where user_id = wanted.id) as moderator,
    not ${hasChosen('wanted.id', 'notSuggested')} as discoverable,
    ${hasChosen('wanted.id', 'indexable')} as indexable,
    (select max(created_at)::float8 from (
      (select created_at, closed from ${live}.posts where author_id = wanted.id and ${isOnAuthorsTimeline} order by place desc limit ${lastPostsMax})
      union all
      (select created_at, closed from ${live}.posts where author_id = wanted.id and ${isAuthorsHistory} order by created_at desc limit ${lastPostsMax})
    ) recent where not closed) as posted_at
  from unnest(asked.ids::uuid[]) with ordinality as wanted (id, number) order by number`,
);
