import { hash } from 'node:crypto';
import type { LogId, UserId } from '../../../events/ids.ts';
import { unpackPosition, type Position } from '../../../events/position.ts';
import { readPage, type List, type Page, type PageRange, type Rows } from '../../../projections/pages.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { Role } from '../../identity/roles/roles.ts';
import { live } from '../../model/sql/live-schema.ts';
import { moderatedAccountColumns, type ModeratedAccount } from '../../moderation/decisions/accounts.ts';
import { isDeleted, isInactive, isLimited } from '../../visibility/accounts-sql.ts';
import { prefixQuery } from '../search/search-users.ts';
import { userWordsSql } from '../search/tables.ts';

// This is the staff's view, so blocks and the directory's opt-out do not apply.

export interface MemberFilter {
  readonly state?: keyof typeof stateConditions | null;
  readonly role?: Role | 'NONE' | null;
  /** Milliseconds since the epoch, as is `joinedBefore`. */
  readonly joinedAfter?: number | null;
  readonly joinedBefore?: number | null;
}

interface AccountSearch extends MemberFilter {
  readonly words: readonly string[] | undefined;
  /** The `nameIdOf` the text. Everyone who has had that handle matches too, unless they have forgotten it. */
  readonly nameId: UserId | undefined;
  /** Null matches nobody. */
  readonly inviterId: UserId | null | undefined;
  readonly operators: readonly UserId[];
}

type AccountRow = ModeratedAccount & { readonly position: Position };

const stateConditions = {
  ACTIVE: `not ${isInactive('users.id')} and not ${isLimited('users.id')}`,
  LIMITED: isLimited('users.id'),
  SUSPENDED: isInactive('users.id'),
};

const moderatorIds = `array(select user_id from ${live}.moderators)`;

const roleConditions = {
  OPERATOR: (operators: string) => `id = any(${operators}::uuid[])`,
  MODERATOR: (operators: string) => `id = any(${moderatorIds}) and id <> all(${operators}::uuid[])`,
  NONE: (operators: string) => `id <> all(${operators}::uuid[] || ${moderatorIds})`,
};

/** `offset 0` makes PostgreSQL start from the matches, instead of scanning all users in the order of the page. */
const usersNamed = (query: string, nameId: string): string => `(select id, place, created_at, host from ${live}.users
  where id = any(array(select user_id from ${live}.user_words where ${userWordsSql} @@ ${query}::tsquery
    union all select user_id from ${live}.handles where name_id = ${nameId}::uuid and handle is not null)) offset 0) users`;

const rows: Rows<ModeratedAccount, AccountRow> = {
  columns: `page.place, ${moderatedAccountColumns}`,
  from: `join ${live}.users using (id)`,
  toRow: (logId, found) => ({ ...found, position: unpackPosition(logId, found.place) }),
};

export function searchAccounts(db: Queryable, logId: LogId, search: AccountSearch, range: PageRange): Promise<Page<AccountRow>> {
  const { words, nameId = null, state, role, joinedAfter, joinedBefore, inviterId, operators } = search;
  const values: unknown[] = [];
  // `readPage` uses the first two parameters.
  const bind = (value: unknown) => `$${values.push(value) + 2}`;
  const source = words ? usersNamed(bind(prefixQuery(words)), bind(nameId)) : `${live}.users`;
  const conditions = [
    `not ${isDeleted('users.id')}`,
    // Remote accounts are not members, but a search finds them.
    !words && 'host is null',
    state && stateConditions[state],
    role && roleConditions[role](bind(plainArray(operators))),
    joinedAfter != null && `created_at >= ${bind(joinedAfter)}`,
    joinedBefore != null && `created_at < ${bind(joinedBefore)}`,
    inviterId !== undefined && `id in (select user_id from ${live}.inviters where inviter_id = ${bind(inviterId)})`,
  ].filter(Boolean);
  const list: List = {
    // Each combination of filters is a statement of its own, so that it can use the best index.
    name: `accounts ${hash('sha256', [source, ...conditions].join()).slice(0, 16)}`,
    schema: live,
    entries: (condition) => `select id, place from ${source} where ${[...conditions, condition].join(' and ')}`,
  };
  return readPage(db, logId, list, rows, range, values);
}
