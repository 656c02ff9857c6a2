import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { hasRequested } from '../follow-requests/queries.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import type { Relation } from '../../model/rows/viewer-state.ts';

/** The viewer's relationship with each of `others`, in the same order. */
export function findRelations(db: Queryable, viewer: UserId | null, others: readonly UserId[]): Promise<Relation[]> {
  return readRelations(db, { viewer, others });
}

const readRelations = sharedStatement<Relation, 'others'>(
  'relations',
  ['others'],
  `select
    exists (select from ${live}.follows where follower = asked.viewer and followee = other.id offset 0) as follows,
    exists (select from ${live}.follows where follower = other.id and followee = asked.viewer offset 0) as "followedBy",
    exists (select from ${live}.blocks where blocker = asked.viewer and blocked = other.id offset 0) as blocks,
    exists (select from ${live}.blocks where blocker = other.id and blocked = asked.viewer offset 0) as "blockedBy",
    exists (select from ${live}.mutes where muter = asked.viewer and muted = other.id offset 0) as mutes,
    ${hasRequested('asked.viewer', 'other.id')} as requested, ${hasRequested('other.id', 'asked.viewer')} as "requestedBy",
    exists (select from ${live}.locks where user_id = other.id and ended is null) as locked
  from unnest(asked.others::uuid[]) with ordinality as other (id, number) order by other.number`,
);
