import type { Node } from '../../node/node.ts';
import type { Hold } from './plan.ts';
import { type DecisionTimes, appealDeadline } from '../../network/moderation/decisions/appeal-period.ts';
import type { OperationContext } from '../runtime/context.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import type { UserId } from '../../events/ids.ts';
import { allRemovedPosts, decisionOfRemoval } from '../../network/content/removals/queries.ts';
import { appealStatusSql, isContestable, isInEffect } from '../../network/visibility/decisions-sql.ts';
import { asOperator } from '../admin/as-operator.ts';
import { assertNoObstacle, requireEditions } from './preconditions.ts';
import { requireReadSide } from '../runtime/operation.ts';
import { withoutTimeouts } from '../../projections/postgres/database.ts';
import { waitUntilReadable } from '../runtime/wait.ts';

// A removed post is not deleted yet, so an erasure leaves it alone. Only an urgent one, which an operator starts with `--grace 0`, first deletes
// the removed posts that no appeal can bring back.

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

export async function findPurgeable(node: Node, operation: OperationContext): Promise<KeptPost[]> {
  await waitUntilReadable(node, operation);
  return (await findRemovedPosts(node, node.clock.now())).filter(({ hold }) => hold === undefined);
}

/** Each command waits for the read model. */
const concurrentPurges = 50;

/** Returns how many it deleted. */
export async function purgeRemovedPosts(node: Node, operation: OperationContext): Promise<number> {
  const posts = await findPurgeable(node, operation);
  // Nothing may become irreversible for the sake of a run that cannot start.
  if (posts.length > 0) {
    await requireEditions(node.log).removeOthers(operation.signal);
    await assertNoObstacle(node);
  }
  const operator = asOperator(node, operation);
  for (let done = 0; done < posts.length; done += concurrentPurges) {
    operation.signal.throwIfAborted();
    operation.report({ phase: 'deleting removed posts', done, total: posts.length, unit: 'posts' });
    const group = posts.slice(done, done + concurrentPurges);
    await Promise.all(group.map(({ postId, userId }) => operator.send(userId, { type: 'PurgePost', postId, byOperator: true })));
  }
  return posts.length;
}
