import type { UserId } from '../../../events/ids.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isDeleted, isInactive } from '../../visibility/accounts-sql.ts';
import type { MessageId } from '../direct-messages/events.ts';
import { canReadFrom } from '../../visibility/senders-sql.ts';

/** A group from one user's point of view. For someone who has left, it stays as it was at that moment. */
export interface GroupRow {
  readonly founderIds: readonly UserId[];
  /** Null if the latest name was removed or deleted, or if the viewer cannot read its author's messages. */
  readonly name: { readonly text: string; readonly messageId: MessageId; readonly authorId: UserId } | null;
  /** Also true if the user was removed. */
  readonly hasLeft: boolean;
  readonly wasRemoved: boolean;
  readonly allowsRejoin: boolean;
  /** The revision of the latest addition, or 0. */
  readonly revision: number;
  /** The log position of the latest addition. */
  readonly extendedAt: string | null;
}

export const isRemoval = (messageId: string): string =>
  `exists (select from ${live}.group_changes where id = ${messageId} and kind = 'remove' offset 0)`;

const isKnown = (place: string): string => `(own_step.is_member is not false or ${place} <= own_step.place)`;

const steps = `${live}.group_members step where step.conversation = mine.id and ${isKnown('step.place')}`;

/** Deleted accounts give up their seats once the membership changes. */
const members = `array(select latest.user_id::text from (
    select distinct on (user_id) user_id, is_member from (
      select user_id, place, is_member from ${steps} union all select unnest(founding.founders::uuid[]), 0, true) history
    order by user_id, place desc) latest
  where is_member and not ${isDeleted('latest.user_id')})`;

const name = `(select json_build_object('text', named.text, 'messageId', named.id, 'authorId', named.sender) from ${live}.messages named
  where named.id = (select id from ${live}.group_changes renamed
      where conversation = mine.id and kind = 'rename' and ${isKnown('renamed.place')} order by renamed.place desc limit 1)
    and named.text <> '' and ${canReadFrom('mine.user_id', 'named.sender')})`;

/**
 * Joins `membership` to `mine`, a row of `conversations`. Its `details` are a `GroupRow`, or null unless this is a group that has begun.
 * The join drops the row of a user whom only a void addition has addressed.
 */
export const joinMembership = `
  left join lateral (select founders from ${live}.conversation_groups where id = mine.id offset 0) founding on true
  left join lateral (select place, is_member, message_id from ${live}.group_members
    where founding.founders is not null and (conversation, user_id) = (mine.id, mine.user_id) order by place desc limit 1) own_step on true
  join lateral (select own_step.is_member is false as has_left, coalesce(own_step.place, 0) as since,
      case when founding.founders is not null and exists (select from ${steps}) then ${members} else mine.people end as people,
      case when founding.founders is not null then json_build_object(
        'founderIds', founding.founders, 'name', ${name}, 'hasLeft', own_step.is_member is false,
        'wasRemoved', own_step.is_member is false and ${isRemoval('own_step.message_id')},
        'allowsRejoin', own_step.is_member is false
          and exists (select from ${live}.rejoin_permissions where (user_id, conversation) = (mine.user_id, mine.id) offset 0),
        'revision', (select coalesce(max(revision), 0) from ${live}.group_changes where conversation = mine.id and revision is not null),
        'extendedAt', (select max(step.place)::text from ${steps} and step.is_member)) end as details
    offset 0) membership on founding.founders is null or mine.user_id::text = any(founding.founders) or own_step.place is not null`;

/** The `ChangeRow` of a row of `messages`, or null for an ordinary message. */
export const changeColumn = `case when messages.change is not null then json_build_object(
  'kind', messages.change, 'name', nullif(messages.text, ''),
  'subjects', array(select json_build_object('id', subject.id,
      'handle', (select handle from ${live}.users account where account.id = subject.id and not ${isInactive('account.id')}))
    from unnest(messages.subjects::uuid[]) subject (id))) end`;
