import { newTimedId } from '../../../../events/ids.ts';
import type { RecordId } from '../../../content/records/keys.ts';
import type { Batch } from '../batch.ts';
import { rowKeyOf } from '../ledger/rows.ts';
import { named } from '../outcome.ts';
import { findKnownRecords, type KnownRecord } from '../queries.ts';
import { postIdMark, type RecordRow } from '../rows/types.ts';
import { checkUsers, differing, isSameData, missing, namesOf, originalTimeOf, remaining, type Plan, type Planner } from './plan.ts';
import { lookUpPosts, targetOf, type Target } from './post-lookup.ts';
import { checkPost } from './reactions.ts';

export function planRecords(batch: Batch): Planner<RecordRow> {
  return async (rows) => {
    const posts = await lookUpPosts(
      batch,
      rows.flatMap(({ post }) => post ?? []),
    );
    const postOf = ({ post }: RecordRow) => (post === undefined ? undefined : targetOf(posts, post));
    const wanted = rows.map((row) => ({
      userId: batch.users.get(row.user)?.userId,
      collection: row.collection,
      key: keyOf(row, postOf(row)),
    }));
    const records = await findKnownRecords(batch.services.database, wanted);
    return rows.map((row, index) => [row, checkUsers(batch, row, row.user) ?? planRecord(batch, row, postOf(row), records[index])]);
  };
}

const keyOf = ({ key }: RecordRow, post: Target | undefined): string => (post ? key.replaceAll(postIdMark, post.postId) : key);

/** A record never changes, so an update replaces it. */
function planRecord(batch: Batch, row: RecordRow, post: Target | undefined, known: KnownRecord | undefined): Plan {
  const { services } = batch;
  const { collection, data, deleted } = row;
  const fields =
    known && namesOf({ post: known.postId !== (row.post === undefined ? null : post?.postId), data: !isSameData(data, known.data) });
  if (deleted ? !known : fields?.length === 0) return 'unchanged';
  const settled = deleted || row.post === undefined ? undefined : checkPost(batch, row.post, post);
  if (settled) return settled;

  const actor = named('user', row.user);
  const what = `record ${JSON.stringify(row.key)} of ${actor}`;
  const recordId = newTimedId(services.clock, services.random) as RecordId;
  const record = { recordId, originalTime: originalTimeOf(batch, row), ...(post && { postId: post.postId }), ...(data && { data }) };
  const command = {
    type: 'MigrateRecord',
    subject: rowKeyOf(services, row),
    collection,
    key: keyOf(row, post),
    ...(known && { replaces: known.recordId }),
    ...(!deleted && { record }),
  } as const;
  const steps = { writes: [{ userId: batch.users.get(row.user)!.userId, actor, command }] };
  if (deleted) return remaining(what, steps);
  return fields ? differing(what, fields, steps) : missing(what, steps);
}
