import { domainsSubject, inbox } from './tables.ts';
import { blocksDomainOf } from '../../visibility/accounts-sql.ts';
import { wasSmallCommunity } from '../../instance/small-community/table.ts';

// Computes rows of `inbox` from the other tables. `mine` is a row of `conversations`, and `person` is one of its members.

/** How the other tables are read: through their indexes for a few rows, or with hash joins after a bulk load, which has no indexes yet. */
interface Access {
  readonly conversations: string;
  /** A subquery for the row that has this primary key. */
  readonly find: (table: string, key: string, values: string) => string;
  /** A subquery for the positions `earliest` and `latest` of the person's messages that were delivered to the user. */
  readonly written: string;
  /** A subquery for the `place` at which a message of the conversation was last deleted. */
  readonly removal: string;
  /** A condition: the user blocks the person's domain. */
  readonly blocksDomain: string;
  /** A condition: the person belongs to this site. */
  readonly isLocal: string;
}

/** Only one index has this order. With an equality condition, the planner may pick another, and scan all the rows of a popular user. */
const seek = (table: string, key: string, values: string, comparison = '>=', order = key, filter = 'true'): string => `(select * from (
  select * from schema.${table} where (${key}) ${comparison} (${values}) and ${filter} order by ${order} limit 1) near where (${key}) = (${values}))`;

const seekDelivery = (comparison: string, order: string): string =>
  seek('deliveries', 'sender, user_id, conversation', 'person.id, mine.user_id, mine.id', comparison, order, 'not is_quiet');

/** An array of the past and present members of `mine`. */
export const everyMember = `mine.people::uuid[] || array(
  select distinct user_id from schema.group_members where conversation = mine.id and user_id <> all(mine.people::uuid[]))`;

/** Recomputes the rows whose `user_id` and `id` the query `keys` returns. */
export function refreshSql(keys: string): string {
  const values = (row: string) => Object.keys(inbox.columns).map((column) => row + column);
  const insert = insertSql({
    conversations: `(select distinct * from (${keys}) keys) stale
      cross join lateral ${seek('conversations', 'user_id, id', 'stale.user_id, stale.id')}`,
    find: seek,
    written: `(select earliest.place as earliest, latest.place as latest
      from ${seekDelivery('>=', 'sender, user_id, conversation, place')} earliest,
        ${seekDelivery('<=', 'sender desc, user_id desc, conversation desc, place desc')} latest)`,
    removal: `(select removed as place from schema.sent_messages where conversation = mine.id and removed is not null
      order by removed desc limit 1)`,
    blocksDomain: blocksDomainOf('mine.user_id', 'person.id', 'schema'),
    isLocal: '(select host is null from schema.users where id = person.id)',
  });
  return `${insert} on conflict (user_id, id) do update set (${values('').join()}) = (${values('excluded.').join()})
    where inbox is distinct from excluded`;
}

export const loadSql = insertSql({
  conversations: 'schema.conversations',
  find: (table, key, values) => `(select * from schema.${table} where (${key}) = (${values}))`,
  written: `(select * from (
      select sender, user_id, conversation, min(place) as earliest, max(place) as latest from schema.deliveries
      where not is_quiet group by 1, 2, 3) spans
    where (sender, user_id, conversation) = (person.id, mine.user_id, mine.id))`,
  removal: `(select * from (select conversation, max(removed) as place from schema.sent_messages group by 1) removals
    where conversation = mine.id)`,
  blocksDomain: `(mine.user_id, person.id) in (select user_id, users.id from schema.domain_blocks join schema.users on host = domain)`,
  isLocal: 'person.id in (select id from schema.users where host is null)',
});

/** One row for each past or present member of each conversation. `is_accepted` is the rule of `acceptsMessagesFrom`. */
function selectMembers({ conversations, find, written, blocksDomain, isLocal }: Access): string {
  const pair = 'mine.user_id, person.id';
  return `select mine.user_id, mine.id, person.id as sender, written.earliest, written.latest,
      person.id = mine.user_id as is_own,
      case when follow.place is not null then true
        when ${wasSmallCommunity('schema', 'written.earliest', 'written.latest')} then (${isLocal}) is true else false end as is_known,
      written.latest is not null and (person.id = mine.user_id
        or coalesce(absence.place, block.place, mute.place) is null and (limitation.place is null or follow.place is not null)
          and not ${blocksDomain}) as is_accepted,
      case when written.latest is not null then greatest(written.latest, follow.place, relation.place, account.place,
        case when domains.place is null then null when (${isLocal}) is not true then domains.place end) end as changed
    from ${conversations} mine cross join unnest(${everyMember}) person (id)
    left join lateral ${written} written on true
    left join lateral ${find('follows', 'follower, followee', pair)} follow on true
    left join lateral ${find('blocks', 'blocker, blocked', pair)} block on true
    left join lateral ${find('mutes', 'muter, muted', pair)} mute on true
    left join lateral ${find('absences', 'user_id', 'person.id')} absence on true
    left join lateral ${find('limitations', 'user_id', 'person.id')} limitation on true
    left join lateral ${find('inbox_changes', 'user_id, subject', pair)} relation on true
    left join lateral ${find('inbox_changes', 'user_id, subject', 'person.id, person.id')} account on true
    left join lateral ${find('inbox_changes', 'user_id, subject', `mine.user_id, '${domainsSubject}'::uuid`)} domains on true`;
}

function insertSql(access: Access): string {
  const { find, removal } = access;
  const key = 'mine.user_id, mine.id';
  return `insert into schema.inbox (user_id, id, place, first_place, own, archived, accepted_senders, muted, is_request, is_listed,
      last_notifying, first_notifying, requester, changed)
    select ${key}, coalesce(mine.place, 0), first_place, own, marker.place, accepted_senders, muted, is_request, is_listed,
      case when not (is_request or muted) then last_received end,
      case when not (is_request or muted) then first_received end,
      case when is_listed and is_request then accepted_senders[1] end,
      case when is_listed and not muted and mine.place = last_received then greatest(mine.changed, setting.place, removal.place) end
    from (
      select user_id, id, max(changed) as changed, max(latest) filter (where is_own) as own,
        max(latest) filter (where is_accepted) as place, min(earliest) filter (where is_accepted) as first_place,
        max(latest) filter (where is_accepted and not is_own) as last_received,
        min(earliest) filter (where is_accepted and not is_own) as first_received,
        coalesce(array_agg(sender order by latest desc) filter (where is_accepted), '{}') as accepted_senders,
        coalesce(not bool_or(is_own or is_known) filter (where is_accepted), false) as is_from_strangers
      from (${selectMembers(access)}) members group by user_id, id) mine
    left join lateral ${find('muted_conversations', 'user_id, conversation', key)} mute on true
    left join lateral ${find('archived_conversations', 'user_id, conversation', key)} archive on true
    left join lateral ${find('accepted_conversations', 'user_id, conversation', key)} acceptance on true
    left join lateral ${find('sent_messages', 'id', 'archive.message_id')} marker on true
    left join lateral ${find('inbox_changes', 'user_id, subject', key)} setting on true
    left join lateral ${removal} removal on true
    cross join lateral (select mute.place is not null as muted, is_from_strangers and acceptance.place is null as is_request,
      ${isListed('mine.place', 'marker.place', 'mute.place is not null')} as is_listed) flags`;
}

/** A new message brings an archived conversation back, unless it is muted. */
export function isListed(place: string, archived: string, muted: string): string {
  return `(${place} is not null and (${archived} is null or ${place} > ${archived} and not (${muted})))`;
}
