import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isBlocked, isDeleted, isInactive } from '../../visibility/accounts-sql.ts';
import { conversationIdOf, successorIdOf, type ConversationId, type MessageId } from '../direct-messages/events.ts';
import { isVoid } from './tables.ts';
import { isRemoval } from './group-sql.ts';

const hasOtherMembers = (group: string): string => `exists (select from ${live}.group_members where conversation = ${group}.id offset 0)`;

/**
 * The conversation that a message to exactly these members belongs to. That is the latest group that they founded, until someone joins or
 * leaves it. A name gives a group a subject, so a named one is continued only if it is their only group, and `newGroup` is not set.
 */
export async function resolveConversationId(database: Queryable, members: readonly UserId[], newGroup = false): Promise<ConversationId> {
  const origin = conversationIdOf(members);
  if (members.length <= 2) return origin;
  const [latest] = await database.query<{ id: ConversationId; isContinued: boolean }>({
    name: 'latest group of founders',
    text: `select id, not ${hasOtherMembers('founding')}
        and (not exists (select from ${live}.group_changes where conversation = founding.id and kind = 'rename' offset 0)
          or not ($2 or exists (select from ${live}.conversation_groups earlier
            where earlier.origin = $1 and earlier.id <> founding.id and not ${hasOtherMembers('earlier')} offset 0))) as "isContinued"
      from ${live}.conversation_groups founding where origin = $1 order by place desc limit 1`,
    values: [origin, newGroup],
  });
  if (latest === undefined) return origin;
  return latest.isContinued ? latest.id : successorIdOf(latest.id);
}

const newestGroupsMax = 10;

export async function findNewestGroups(database: Queryable, member: UserId): Promise<ConversationId[]> {
  const text = `select id from ${live}.conversations own join ${live}.conversation_groups using (id) where user_id = $1 order by own.place desc limit $2`;
  return (await database.query<{ id: ConversationId }>({ text, values: [member, newestGroupsMax] })).map(({ id }) => id);
}

export async function findFormerMembers(database: Queryable, id: ConversationId): Promise<UserId[]> {
  const text = `select user_id from ${live}.group_members where conversation = $1 and not is_member`;
  return (await database.query<{ user_id: UserId }>({ text, values: [id] })).map((row) => row.user_id);
}

/**
 * The one member who can remove others: the active local account that has been in the group longest. Founders count in the order of the
 * first message, beginning with its sender. Two members therefore cannot remove each other.
 */
export async function findOwner(
  database: Queryable,
  { id, founderIds }: { readonly id: ConversationId; readonly founderIds: readonly UserId[] },
  members: readonly UserId[],
): Promise<UserId | undefined> {
  const [owner] = await database.query<{ id: UserId }>({
    name: 'owner of group',
    text: `select member.id from unnest($2::uuid[]) member (id)
      where exists (select from ${live}.users where users.id = member.id and host is null offset 0) and not ${isInactive('member.id')}
      order by (select max(place) from ${live}.group_members where (conversation, user_id) = ($1, member.id)) nulls first,
        array_position($3::uuid[], member.id), member.id limit 1`,
    values: [id, plainArray(members), plainArray(founderIds)],
  });
  return owner?.id;
}

export interface AdditionFacts {
  /** The other members who take up a seat. Suspended accounts do, because they can return. */
  readonly seatedIds: readonly UserId[];
  readonly blockedIds: readonly UserId[];
  /** The candidates who have left, and do not allow being added again. */
  readonly unwillingIds: readonly UserId[];
  /** The candidates whose membership last ended with their removal. */
  readonly removedIds: readonly UserId[];
  readonly addedCount: number;
}

export async function findAdditionFacts(
  database: Queryable,
  viewer: UserId,
  { id, otherIds }: { readonly id: ConversationId; readonly otherIds: readonly UserId[] },
  candidates: readonly UserId[],
): Promise<AdditionFacts> {
  const among = (ids: string) => `select person.id::text from unnest(${ids}::uuid[]) person (id)`;
  const [facts] = await database.query<AdditionFacts>({
    text: `select array(${among('$3')} where not ${isDeleted('person.id')}) as "seatedIds",
      array(${among('$4')} where ${isBlocked('$1::uuid', 'person.id')}) as "blockedIds",
      array(${among('$4')} where exists (select from ${live}.group_members where (conversation, user_id) = ($2, person.id) and not is_member)
        and not exists (select from ${live}.rejoin_permissions where (user_id, conversation) = (person.id, $2))) as "unwillingIds",
      array(${among('$4')} where (select ${isRemoval('step.message_id')} from ${live}.group_members step
        where (step.conversation, step.user_id) = ($2, person.id) order by step.place desc limit 1)) as "removedIds",
      (select count(*)::int from ${live}.group_members where conversation = $2 and is_member) as "addedCount"`,
    values: [viewer, id, plainArray(otherIds), plainArray(candidates)],
  });
  return facts!;
}

export async function isVoidAddition(database: Queryable, id: MessageId): Promise<boolean> {
  return (await database.query({ text: `select where ${isVoid(live, '$1')}`, values: [id] })).length > 0;
}
