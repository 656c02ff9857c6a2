import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { subjectKinds, type RevertResult, type Subject, type SubjectKind } from '../events.ts';
import type { Action, Request } from './plan.ts';

export interface RevertKey {
  readonly channelId: UserId;
  /** The log position of the request. */
  readonly place: string;
}

export interface Revert extends RevertKey, Request {
  readonly id: string;
  readonly batches: number;
  readonly cursor: Subject | null;
  readonly results: readonly RevertResult[];
  readonly isFinished: boolean;
  /** The channel is suspended. */
  readonly isPaused: boolean;
}

const isPaused = `${isInactive('revert.channel_id')} is true`;

/** Without `place`, it finds the channel's latest revert. */
export async function findRevert(db: Queryable, channelId: UserId, place?: string): Promise<Revert | undefined> {
  const text = `select id, place, channel_id as "channelId", manager_id as "managerId", since::float8,
      keeps_admissions as "keepsAdmissions", batches, cursor::json, results::json,
      finished as "isFinished", ${isPaused} as "isPaused"
    from ${live}.channel_reverts revert where channel_id = $1 and place <= $2 order by place desc limit 1`;
  return (await db.query<Revert>({ name: 'channel-revert', text, values: [channelId, place ?? Number.MAX_SAFE_INTEGER] }))[0];
}

export function findUnfinishedReverts(db: Queryable): Promise<RevertKey[]> {
  const text = `select channel_id as "channelId", place from ${live}.channel_reverts revert
    where not finished and not (${isPaused}) order by place limit ${limits.pageSizeMax}`;
  return db.query({ name: 'unfinished-channel-reverts', text });
}

export interface Batch {
  readonly kind: SubjectKind;
  readonly targetIds: readonly string[];
}

/** It bounds the read model's backlog, and leaves room in an actor's mailbox. */
export const subjectsPerBatch = 100;

const lowestId = '00000000-0000-0000-0000-000000000000';

/** The next subjects that the manager has changed. Their own role is left out, so that stepping down or leaving stays in effect. */
export async function findNextBatch(
  db: Queryable,
  { channelId, managerId, since, place, cursor }: RevertKey & Request & Pick<Revert, 'cursor'>,
): Promise<Batch | undefined> {
  for (const kind of subjectKinds.slice(cursor ? subjectKinds.indexOf(cursor.kind) : 0)) {
    const found = await db.query<{ id: string }>({
      text: `select distinct target_id as id from ${live}.channel_log
        where (channel_id, kind) = ($1, $2) and target_id > $3 and (actor_id = $4 and target_id <> $4 and at >= $5 and place < $6) is true
        order by target_id limit ${subjectsPerBatch}`,
      values: [channelId, kind, kind === cursor?.kind ? cursor.targetId : lowestId, managerId, since, place],
    });
    if (found.length > 0) return { kind, targetIds: found.map(({ id }) => id) };
  }
  return undefined;
}

/** Each subject's changes, oldest first, with one for each commit. One without an entry in the log has only its position. */
export async function readHistories(db: Queryable, channelId: UserId, { kind, targetIds }: Batch) {
  const commit = `place / ${limits.eventsPerCommitMax}`;
  const ofSubject = 'where (channel_id, kind, target_id) = ($1, $2, wanted.id)';
  const found = await db.query<Action & { targetId: string }>({
    text: `select wanted.id as "targetId", history.* from unnest($3::uuid[]) wanted (id), lateral (
        select distinct on (${commit}) * from (
          select place, at::float8, actor_id as "actorId", user_id as "userId", before, after, undoes from ${live}.channel_log ${ofSubject}
          union all select place, null, null, null, null, null, null from ${live}.channel_changes ${ofSubject}) changes
        order by ${commit}, at nulls last) history
      order by place`,
    values: [channelId, kind, plainArray(targetIds)],
  });
  return Map.groupBy(found, ({ targetId }) => targetId);
}
