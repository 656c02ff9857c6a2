import type { UserId } from '../../../../events/ids.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { limits } from '../../../../config/limits.ts';
import { hostOf } from '../../protocol/document.ts';
import type { Logged } from './publisher.ts';
import type { DomainEvent } from '../../../../events/event-types.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { addresseesOf } from '../../../feeds/notifications/recipients.ts';
import { isCustomAudience } from '../../../model/values/audience.ts';

// A user's reach is the set of servers that may have a copy of their content, and therefore get their deletions.

/** Notes that a remote user's server has a copy of a local user's content. */
export async function recordReach(db: Queryable, author: UserId, reader: UserId): Promise<void> {
  await db.query({
    name: 'record-reach',
    text: `insert into starling.federation_reach select $1, server, coalesce(shared_inbox, inbox) from ${live}.remote_actors
      where user_id = $2 on conflict do nothing`,
    values: [author, reader],
  });
}

/** Notes that the server of this inbox has fetched a local user's content. */
export async function recordFetch(db: Queryable, author: UserId, inbox: string): Promise<void> {
  const known = 'select from starling.federation_reach where user_id = $1';
  await db.query({
    name: 'record-fetch',
    text: `insert into starling.federation_reach select $1::uuid, $2::text, $3
      where case when exists (${known} and host = $2) then false else not exists (${known} offset ${limits.federationReachMax}) end
      on conflict do nothing`,
    values: [author, hostOf(inbox), inbox],
  });
}

/** Two users, either of whom may be remote. */
export type Contact = readonly [UserId, UserId];

export function contactsOf({ event, user }: Logged, namespace: string): Contact[] {
  return othersOf(event, namespace).map((other) => [user, other]);
}

function othersOf(event: DomainEvent, namespace: string): readonly UserId[] {
  if (event.type === 'UserFollowed') return [event.followeeId];
  if (event.type === 'PostLiked' || event.type === 'PostReposted') return [event.authorId];
  if (event.type === 'MessageSent') return event.to;
  return event.type === 'PostCreated' && !isCustomAudience(event.details?.visibility) ? addresseesOf(event, namespace) : [];
}

/** Restores what the log can tell: a backup lacks the reach of deleted accounts, and a new database has none. */
export async function restoreReach(db: Queryable, contacts: readonly Contact[]): Promise<void> {
  if (contacts.length === 0) return;
  await db.query({
    name: 'restore-reach',
    text: `insert into starling.federation_reach select author, server, coalesce(shared_inbox, inbox)
      from unnest($1::uuid[] || $2::uuid[], $2::uuid[] || $1::uuid[]) as contact (author, reader) join ${live}.remote_actors on user_id = reader
      where exists (select from ${live}.users where id = author and host is null) on conflict do nothing`,
    values: [plainArray(contacts.map(([one]) => one)), plainArray(contacts.map(([, other]) => other))],
  });
}

export async function forgetReach(db: Queryable, users: readonly UserId[]): Promise<void> {
  if (users.length > 0)
    await db.query({ text: 'delete from starling.federation_reach where user_id = any($1::uuid[])', values: [plainArray(users)] });
}
