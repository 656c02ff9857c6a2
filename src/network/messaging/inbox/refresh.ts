import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import { streamOwner } from '../../../events/ids.ts';
import { packEventPosition } from '../../../events/position.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { AfterBatchHook } from '../../../projections/tables/create-projection.ts';
import { inSchema } from '../../../projections/tables/table-sql.ts';
import type { ByEvent, EventContext } from '../../../projections/tables/table.ts';
import { everyMember, loadSql, refreshSql } from './rows-sql.ts';
import { accountChanges, domainChanges, relationChanges, settingChanges } from './tables.ts';

type Cause = { readonly user_id: string; readonly subject: string };

/** Events that outdate rows of `inbox`, and the statement that finds and recomputes those rows. */
interface Scope {
  readonly causes: ByEvent<readonly Cause[]>;
  readonly sql: string;
}

const causes = 'unnest($1::uuid[], $2::uuid[]) cause (user_id, subject)';

const membersByMessage = (column: string): string => `select member.* from ${causes},
  lateral (select distinct conversation from schema.sent_messages where ${column} = cause.subject) sent,
  lateral (select user_id, id from schema.conversations where id = sent.conversation offset 0) member`;

/** A new message changes nothing for the former members of a group. */
const addressees = `select member.* from ${causes},
  lateral (select conversation, people from schema.sent_messages where id = cause.subject offset 0) sent,
  lateral (select user_id, id from schema.conversations
    where id = sent.conversation and (sent.people is null or user_id::text = any(sent.people)) offset 0) member`;

/** The user's conversations in which the subject has written. This skips through the index, so it reads one message of each. */
const sharedConversations = `with recursive shared (user_id, subject, id, is_found) as (
    select user_id, subject, '00000000-0000-0000-0000-000000000000'::uuid, false from ${causes}
    union all select next.*, true from shared, lateral (select user_id, sender, conversation from schema.deliveries
      where (sender, user_id, conversation) > (shared.subject, shared.user_id, shared.id) order by sender, user_id, conversation limit 1) next
    where (next.sender, next.user_id) = (shared.subject, shared.user_id))
  select user_id, id from shared where is_found`;

/** The user's conversations that a blocked domain can affect. */
const withRemoteMembers = `select user_id, id from schema.conversations mine where user_id in (select user_id from ${causes})
  and exists (select from unnest(${everyMember}) person (id) where (select host from schema.users where users.id = person.id) is not null offset 0)`;

const ofMessage = ({ messageId }: { readonly messageId: string }, { user }: EventContext) => [{ user_id: user, subject: messageId }];

const scopes: Readonly<Record<string, Scope>> = {
  messages: { causes: { MessageSent: ofMessage }, sql: refreshSql(addressees) },
  deletions: { causes: { MessageDeleted: ofMessage }, sql: refreshSql(membersByMessage('id')) },
  relations: {
    causes: { ...relationChanges, UserFollowed: ({ followeeId }, { user }) => [{ user_id: user, subject: followeeId }] },
    sql: refreshSql(sharedConversations),
  },
  // The later cleanup of a deleted account changes no row, because its messages are removed at once.
  accounts: {
    causes: { ...accountChanges, AccountDeleted: (_, { user }) => [{ user_id: user, subject: user }] },
    sql: refreshSql(membersByMessage('sender')),
  },
  domains: {
    causes: domainChanges,
    sql: refreshSql(withRemoteMembers),
  },
  settings: { causes: settingChanges, sql: refreshSql(`select user_id, subject as id from ${causes}`) },
};

/**
 * Recomputes the rows that a batch may have changed. They depend only on the other tables, so batch boundaries do not affect them.
 * This must run after `followTransitions`, which it does because hooks run in the alphabetical order of their features.
 */
export const refreshInbox: AfterBatchHook = {
  after: Object.values(scopes).flatMap((scope) => Object.keys(scope.causes) as EventType[]),
  *statements(schema, commits) {
    for (const [name, scope] of Object.entries(scopes)) {
      const found = commits.flatMap((commit) => findCauses(scope, commit));
      if (found.length === 0) continue;
      yield {
        name: `${schema} inbox after ${name}`,
        text: inSchema(scope.sql, schema),
        values: [plainArray(found.map((cause) => cause.user_id)), plainArray(found.map((cause) => cause.subject))],
      };
    }
  },
  afterLoad: loadSql,
};

function findCauses(scope: Scope, { commit, stream, time, events }: RecordedCommit): Cause[] {
  return events.flatMap((event, index) => {
    // Each handler accepts only its own event type, which TypeScript cannot infer here.
    const handler = scope.causes[event.type] as ((event: DomainEvent, context: EventContext) => readonly Cause[]) | undefined;
    return handler?.(event, { user: streamOwner(stream)!, time, place: packEventPosition(commit, index) }) ?? [];
  });
}
