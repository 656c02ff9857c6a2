import { createHash } from 'node:crypto';
import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Random } from '../../../platform/random.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { Recipient } from '../../instance/mail/recipient.ts';
import { msFromNow } from '../../instance/mail/tables.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { hasValidIssuer, type Issuer } from '../accounts/issuers.ts';
import type { Role } from '../roles/roles.ts';

/** The purpose of a link is also the path of the page that it opens. */
export type Purpose = 'reset' | 'confirm' | 'undo';

/** A single-use token for one purpose and one account. Only its hash is stored. */
export interface Link {
  readonly hash: string;
  /** A sequence number that orders links by creation. */
  readonly number: string;
  readonly purpose: Purpose;
  /** For an undo link, the log position at which the address was changed. */
  readonly place: string;
  readonly userId: UserId;
  readonly handle: Handle;
  /** The address to confirm or restore. Null for a password reset. */
  readonly recipient: Recipient | null;
  /** True if the mail server rejected the recipient. */
  readonly refused: boolean;
  /**
   * Revoking all of a user's sessions also invalidates their links. Undo links are exempt, or an attacker could invalidate them by changing
   * the password.
   */
  readonly outdated: boolean;
  /** Null unless a staff member or the command line issued it. */
  readonly issuerRole: Role | null;
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
}

interface NewLink {
  readonly purpose: Purpose;
  readonly userId: UserId;
  readonly ttlMs: number;
  readonly recipient?: Recipient;
  readonly place?: string | undefined;
  readonly issuer?: Issuer;
  /** Revokes the link if its user becomes an operator. */
  readonly endsOnPromotion?: boolean;
}

type Ports = Pick<GatewayServices, 'database' | 'operators'>;

const expiresAt = 'floor(extract(epoch from expires_at) * 1000)::float8 as "expiresAt"';

/** Undefined for a user who is unknown, suspended or deleted. */
export async function createLink(
  db: Queryable,
  random: Random,
  { purpose, userId, ttlMs, recipient, place, issuer, endsOnPromotion = false }: NewLink,
): Promise<{ token: string; path: string; expiresAt: number } | undefined> {
  // Hex rather than base64url, because email clients drop a trailing dash from links.
  const token = Buffer.from(random.bytes(20)).toString('hex');
  const [created] = await db.query<{ expiresAt: number }>({
    text: `insert into starling.links
        (token_hash, purpose, user_id, place, address, language, expires_at, issuer_id, issuer_role, issuer_term, ends_on_promotion)
      select $1, $2, id, coalesce($7::bigint, sessions_from), $4, $5, ${msFromNow('$6')}, $8, $9, $10, $11
      from ${live}.users where id = $3 and not ${isInactive('users.id')}
      returning ${expiresAt}`,
    values: [
      hashToken(token),
      purpose,
      userId,
      recipient?.address ?? null,
      recipient?.language ?? null,
      ttlMs,
      place ?? null,
      issuer?.id ?? null,
      issuer?.role ?? null,
      issuer?.term ?? null,
      endsOnPromotion,
    ],
  });
  // The token is in the URL fragment, so it never reaches proxies or their logs.
  return created && { token, path: `${purpose}#${token}`, ...created };
}

/** Someone other than the owner may hold an undo link or a link issued by staff, and must not gain the owner's new role. */
const wasPromotedSince = `((ends_on_promotion is true and links.user_id = any($1::uuid[]))
  or (issuer_id is not null and links.user_id in (select user_id from ${live}.moderators))
  or (purpose = 'undo' and exists (
    select from ${live}.mod_record entry where entry.user_id = links.user_id and entry.kind = 'ROLE_GIVEN' and entry.place > links.place)))`;

/** `$1`: the ids of the named operators. */
const validLinks = `select token_hash as hash, number, purpose, links.place, user_id as "userId", handle, refused,
    case when address is not null then json_build_object('address', address, 'language', language) end as recipient,
    purpose <> 'undo' and links.place <> sessions_from as outdated, issuer_role as "issuerRole", ${expiresAt}
  from starling.links join ${live}.users on id = user_id
  where expires_at > now() and not ${isInactive('users.id')} and ${hasValidIssuer('links', '$1')} and not ${wasPromotedSince}`;

export async function findLink({ database, operators }: Ports, token: string): Promise<Link | undefined> {
  return (await database.query<Link>({ text: `${validLinks} and token_hash = $2`, values: [operators.named, hashToken(token)] }))[0];
}

/** Returns the user's links that can still be used, oldest first. */
export async function findOpenLinks({ database, operators }: Ports, userId: UserId, purpose: Purpose): Promise<Link[]> {
  const links = await database.query<Link>({
    text: `${validLinks} and user_id = $2 and purpose = $3 order by number`,
    values: [operators.named, userId, purpose],
  });
  return links.filter(({ outdated }) => !outdated);
}

/** Deletes the link atomically. Only one concurrent caller gets true. */
export async function consumeLink(db: Queryable, { hash }: Link): Promise<boolean> {
  return (await db.query({ text: 'delete from starling.links where token_hash = $1 returning 1', values: [hash] })).length > 0;
}

/** If `after` is set, deletes only links created after it. */
export async function deleteLinks(db: Queryable, userId: UserId, purposes: readonly Purpose[], after?: Link): Promise<void> {
  await db.query({
    text: 'delete from starling.links where user_id = $1 and purpose = any($2) and number > $3',
    values: [userId, purposes, after?.number ?? 0],
  });
}

const hashToken = (token: string): string => createHash('sha256').update(token).digest('base64url');
