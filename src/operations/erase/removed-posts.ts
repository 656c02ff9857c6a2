import type { Node } from '../../node/node.ts';
import type { Hold } from './plan.ts';
import { type DecisionTimes, appealDeadline } from '../../network/moderation/decisions/appeal-period.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import type { UserId } from '../../events/ids.ts';
import { allRemovedPosts, decisionOfRemoval } from '../../network/content/removals/queries.ts';
import { appealStatusSql, isContestable, isInEffect } from '../../network/visibility/decisions-sql.ts';
import { requireReadSide } from '../runtime/operation.ts';
import { withoutTimeouts } from '../../projections/postgres/database.ts';

// A removed post is not deleted yet, so an erasure leaves it alone.

export interface KeptPost {
  readonly postId: PostId;
  readonly userId: UserId;
  readonly hold?: Hold;
}

interface Row extends KeptPost {
  readonly decision: (DecisionTimes & { readonly id: string; readonly isAppealed: boolean | null }) | null;
}

/** Call it once the read model has caught up. */
export async function findRemovedPosts(node: Node, now: number): Promise<KeptPost[]> {
  const rows = await withoutTimeouts(requireReadSide(node).database).query<Row>({
    text: `select id as "postId", hidden.author_id as "userId",
        (select json_build_object('id', entry.decision_id, 'at', at, 'until', until, 'isInEffect', ${isInEffect},
          'isAppealed', (${appealStatusSql}) = 'OPEN') from ${decisionOfRemoval} where ${isContestable('$1::bigint')}) as decision
      from ${allRemovedPosts} order by hidden.place`,
    values: [Math.floor(now)],
  });
  return rows.map(({ decision, ...post }) => {
    if (decision === null) return post;
    const until = decision.isAppealed ? null : appealDeadline(decision);
    return {
      ...post,
      hold: { kind: decision.isAppealed ? 'open-appeal' : 'appeal-period', id: decision.id, ...post, ...(until !== null && { until }) },
    };
  });
}
