import type { UserId } from '../../../../events/ids.ts';
import type { GatewayServices } from '../../../../gateway/context.ts';
import { rethrowAsApiError } from '../../../model/settings/append-failure.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { recordOrDefer, type OutboxPorts } from '../../../model/outbox-relay.ts';
import type { Handle } from '../../../../platform/handle.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isDeleted, isLimited } from '../../../visibility/accounts-sql.ts';
import { belongsToLink, hasUseFor, isAllowedByLink, isLinkActive } from '../../../visibility/links-sql.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { hasValidIssuer, type Issuer } from '../../accounts/issuers.ts';
import { invitationIdSql, newCode, normalizeCode } from './codes.ts';
import { currentInvitations, lockInvitation, recordInvitation, sharedColumns } from './outbox.ts';

export interface Invitation {
  readonly code: string;
  readonly note: string;
  readonly uses: number;
  readonly used: number;
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
  /** Null if it was created on the command line or by an earlier release. */
  readonly issuerId: UserId | null;
  readonly channelIds: readonly UserId[];
  /** The code is also that of a link to the invitation's only channel. */
  readonly isLink?: boolean;
}

export interface InvitationOptions {
  readonly uses: number;
  readonly days: number;
  readonly note: string;
  readonly channelIds?: readonly UserId[];
  /** By default, it is a new one. */
  readonly code?: string;
}

type Redemption = Pick<Invitation, 'code' | 'issuerId' | 'channelIds' | 'isLink'>;

const channelsColumn = `coalesce(channel_ids, '{}') as "channelIds"`;
const columns = `code, note, uses_max as uses, cardinality(used_by) as used, expires_at::float8 as "expiresAt", issuer_id as "issuerId",
  ${channelsColumn}`;
/** The outbox is indexed by the code, and the read model by the id. */
const hasCode = `code = $1 and id = ${invitationIdSql('$1')}`;
/** Unlike a suspension, a limit does not end a member's invitations, so they work again after it. */
const isOnHold = `(issuer_role = 'MEMBER' and ${isLimited('invitations.issuer_id')}) is true`;
const selectUsable = `select uses_max - cardinality(used_by) as "usesLeft", ${belongsToLink} as "isLink"
  from ${currentInvitations} where ${hasCode} and expires_at > $2
  and (cardinality(used_by) < uses_max or $3::uuid = any(used_by)) and ${hasValidIssuer('invitations', '$4')} and not (${isOnHold})
  and ${isAllowedByLink(`link.expires_at > $2 and ${isLinkActive} and ${hasUseFor('$3::uuid')}`)}`;

/** Repeating a code changes nothing, even if its invitation has ended. */
export async function createInvitation(
  ports: OutboxPorts & Pick<GatewayServices, 'random'>,
  { uses, note, channelIds = [], code = newCode(ports.random) }: InvitationOptions,
  issuer: Issuer,
  expiresAt: number,
): Promise<Invitation> {
  const [created] = await ports.database.query<Invitation>({
    text: `insert into starling.invitations (${sharedColumns}) values ($1, $2, $3, $4, $5, $6, $7, $8, $9)
      on conflict (code) do update set code = excluded.code returning ${columns}`,
    values: [
      code,
      note,
      uses,
      ports.clock.now(),
      expiresAt,
      issuer.id,
      issuer.role,
      issuer.term,
      channelIds.length > 0 ? channelIds : null,
    ],
  });
  await recordOrDefer(ports, () => recordInvitation(ports, code));
  return created!;
}

/** Lists unexpired invitations, newest first. `operators` is not available on the command line. */
export function listInvitations(
  { database, clock, operators }: OutboxPorts & Partial<Pick<GatewayServices, 'operators'>>,
  onlyOf: UserId | null = null,
): Promise<Invitation[]> {
  return database.query({
    text: `select ${columns}, ${belongsToLink} as "isLink" from ${currentInvitations}
      where expires_at > $1 and ${hasValidIssuer('invitations', '$2')} and ${isAllowedByLink()}
        and ($3::uuid is null or issuer_id = $3) order by created_at desc`,
    values: [clock.now(), operators?.named ?? null, onlyOf],
  });
}

/** `code` must be normalized. */
export async function findInvitation({ database }: OutboxPorts, code: string): Promise<Invitation | undefined> {
  return (await database.query<Invitation>({ text: `select ${columns} from ${currentInvitations} where ${hasCode}`, values: [code] }))[0];
}

/** `code` must be normalized. */
export async function findIssuerName({ database }: OutboxPorts, code: string): Promise<string | null> {
  const text = `select name from ${live}.users where id = (select issuer_id from ${currentInvitations} where ${hasCode})`;
  return (await database.query<{ name: string }>({ text, values: [code] }))[0]?.name ?? null;
}

/** `code` must be normalized. */
export async function findInvitedChannels({ database }: OutboxPorts, code: string): Promise<readonly UserId[]> {
  const text = `select ${channelsColumn} from ${currentInvitations} where ${hasCode}`;
  return (await database.query<Pick<Invitation, 'channelIds'>>({ text, values: [code] }))[0]?.channelIds ?? [];
}

export async function findCodeById({ database }: OutboxPorts, id: string): Promise<string | undefined> {
  return (await database.query<{ code: string }>({ text: `select code from ${currentInvitations} where id = $1`, values: [id] }))[0]?.code;
}

/** Returns the invitation as it was, or undefined if there is none. `code` must be normalized. */
export async function endInvitation(ports: OutboxPorts, code: string): Promise<Invitation | undefined> {
  const ended = await ports.database.transaction({}, async (db) => {
    if (!(await lockInvitation(db, code))) return undefined;
    const [invitation] = await db.query<Invitation>({
      text: `with ended as (update starling.invitations set expires_at = 0, note = '' where code = $1)
        select ${columns} from ${currentInvitations} where ${hasCode} and expires_at > 0`,
      values: [code],
    });
    return invitation;
  });
  if (ended) await recordOrDefer(ports, () => recordInvitation(ports, code));
  return ended;
}

/** Whether the code is valid for this user, or for any new user if `userId` is null. */
export async function isInvited(services: NetworkServices, code: string, userId: UserId | null): Promise<boolean> {
  const { database, clock, operators } = services;
  if (code === '') return false;
  // The read model may be rebuilding, or the invitation's issuer may have lost their role a moment ago.
  await waitForLogTail(services);
  const found = await database.query({ text: selectUsable, values: [normalizeCode(code), clock.now(), userId, operators.named] });
  return found.length > 0;
}

/** It is 0 if the invitation is not usable. `code` must be normalized. */
export async function countUsesLeft({ database, clock, operators }: NetworkServices, code: string): Promise<number> {
  const values = [code, clock.now(), null, operators.named];
  return (await database.query<{ usesLeft: number }>({ text: selectUsable, values }))[0]?.usesLeft ?? 0;
}

/** Call `isInvited` first. A retry for the same user does not consume another use. Returns undefined if the code is not usable. */
export async function redeemInvitation(services: NetworkServices, input: string, userId: UserId): Promise<Redemption | undefined> {
  const { database, clock, operators } = services;
  const code = normalizeCode(input);
  const [redeemed] = await database.transaction({}, async (db) => {
    if (!(await lockInvitation(db, code))) return [];
    return db.query<Redemption>({
      text: `update starling.invitations set used_by = array_remove(used_by, $3::uuid) || $3::uuid
        from (${selectUsable}) usable where code = $1 returning code, issuer_id as "issuerId", ${channelsColumn}, "isLink"`,
      values: [code, clock.now(), userId, operators.named],
    });
  });
  if (redeemed === undefined) return undefined;
  // The use must reach the log before the account does, or losing the database would give it back.
  await recordInvitation(services, code).catch(rethrowAsApiError);
  return redeemed;
}

/** The accounts that were created with an invitation and still exist, newest first. */
export async function readInvitedHandles({ database }: OutboxPorts, code: string): Promise<Handle[]> {
  const rows = await database.query<{ handle: Handle }>({
    text: `select handle from ${live}.users where id = any(array(select unnest(used_by) from ${currentInvitations} where ${hasCode}))
      and not ${isDeleted('users.id')} order by place desc`,
    values: [code],
  });
  return rows.map(({ handle }) => handle);
}
