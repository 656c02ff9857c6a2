import type { Batch } from '../batch.ts';
import { migratedLock, migratedRemoval } from '../commands/posts.ts';
import { changedInStarling, named, postDeleted, type Refusal } from '../outcome.ts';
import type { KnownPost } from '../queries.ts';
import type { PostRow } from '../rows/types.ts';
import { differing, missing, type Difference, type Plan } from './plan.ts';
import { checkAudience, planContent, planFixedFields } from './post-correction.ts';
import type { PostLookup } from './post-lookup.ts';
import type { Readers } from './readers.ts';
import { isLaterThan, notRestored } from '../deletions/plans.ts';

/** For a post that Starling has, whether it is live or removed. What restricts it applies even if the rest of its row is refused. */
export function planPostUpdate(batch: Batch, row: PostRow, post: KnownPost, posts: PostLookup, readers: Readers): Plan {
  const what = named('post', row.id);
  const obstacle = !row.removed && checkRestoration(batch, row, post);
  if (obstacle) return missing(what, { refusal: obstacle });

  const fixed = planFixedFields(batch, row, post, posts, readers);
  const held = fixed?.refusal ?? checkAudience(batch, row, post, readers);
  // A removed post cannot be edited, so its content and its reply controls wait for the row that restores it.
  const rest = row.removed ? [planRemoval(row, post)] : planLivePost(batch, row, post, readers, held);
  const differences = [fixed, planLock(row, post), ...rest].filter((each) => each !== undefined);
  if (differences.length === 0) return 'unchanged';
  const sender = { userId: post.authorId, actor: named('user', row.author!) };
  // A channel's actor must see a lock, in case its owner is taking a manager's actions back.
  const lockSender = post.channelId ? { userId: post.channelId, actor: `channel of ${what}` } : sender;
  return differing(
    what,
    differences.flatMap(({ fields }) => fields),
    {
      writes: differences.flatMap(({ command }) => (command ? { ...(command.type === 'LockThread' ? lockSender : sender), command } : [])),
      refusal: differences.find(({ refusal }) => refusal)?.refusal,
    },
  );
}

function planLivePost(
  batch: Batch,
  row: PostRow,
  post: KnownPost,
  readers: Readers,
  held: Refusal | undefined,
): (Difference | undefined)[] {
  const [content, rule] = [planContent(batch, row, post, readers, held), planReplyRule(row, post)];
  if (post.removal === null) return [content, rule];
  const fields = ['removed'];
  if (held) return [{ fields, refusal: held }, content];
  // A correction restores the post itself.
  if (content?.command) return [{ fields }, content, rule];
  return [{ fields, command: { type: 'RestorePost', ...migratedRemoval(post.postId, post.channelId), byOperator: true } }, content, rule];
}

/** A row without `removed` may come from a product that knows nothing of the removal, so it undoes only that of another row. */
function checkRestoration({ services }: Batch, row: PostRow, { removal, removalChangedAt, deletedAsOf }: KnownPost): Refusal | undefined {
  if (removal === null) return undefined;
  if (removal.authority === 'STAFF') return kept('Staff have removed it, and only they can restore it.');
  if (removal.restorableUntil <= services.clock.now()) return postDeleted;
  if (deletedAsOf !== null && !isLaterThan(row, deletedAsOf)) return notRestored;
  if (removalChangedAt === null || (row.removed === false && isNewer(row, removalChangedAt))) return undefined;
  return kept('It was removed in Starling. To restore it, send "removed": false with a later "updatedAt".');
}

function planRemoval(row: PostRow, { postId, channelId, removal, removalChangedAt }: KnownPost): Difference | undefined {
  // A later row takes a manager's removal over, or the manager could bring back what the product has hidden.
  if (removal && !(removal.authority === 'MANAGER' && isNewer(row, removalChangedAt))) return undefined;
  const fields = ['removed'];
  if (!isNewer(row, removalChangedAt)) return { fields, refusal: changedInStarling };
  const { removalReason: reason } = row;
  return { fields, command: { type: 'RemovePost', ...migratedRemoval(postId, channelId), ...(reason && { reason }), byOperator: true } };
}

function planLock(row: PostRow, { postId, parentId, channelId, lockedBy, lockChangedAt }: KnownPost): Difference | undefined {
  const { locked } = row;
  if (locked === undefined || locked === (lockedBy !== null) || parentId !== null) return undefined;
  const fields = ['locked'];
  if (lockedBy === 'STAFF') return { fields, refusal: kept('Staff have locked its thread, and only they can unlock it.') };
  if (!isNewer(row, lockChangedAt)) return { fields, refusal: changedInStarling };
  return { fields, command: { type: 'LockThread', ...migratedLock(postId, channelId), ...(lockedBy && { authority: lockedBy }), locked } };
}

function planReplyRule({ replyRule: rule }: PostRow, { postId, parentId, replyRule }: KnownPost): Difference | undefined {
  if (rule === undefined || rule === replyRule || parentId !== null) return undefined;
  return { fields: ['whoMayAnswer'], command: { type: 'MigrateReplyRule', postId, rule } };
}

export const isNewer = ({ updatedAt = 0 }: PostRow, changedAt: number | null): boolean => changedAt === null || updatedAt > changedAt;

const kept = (message: string): Refusal => ({ ...changedInStarling, message });
