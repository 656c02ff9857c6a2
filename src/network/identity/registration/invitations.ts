import type { UserId } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { commandLine, hasValidIssuer } from '../accounts/issuers.ts';
import type { Issuer } from '../accounts/issuers.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { NetworkServices } from '../../model/context.ts';

export interface Invitation {
  readonly code: string;
  readonly note: string;
  readonly uses: number;
  readonly used: number;
  /** Milliseconds since the epoch. */
  readonly expiresAt: number;
  /** Null if it was created on the command line or by an earlier release. */
  readonly issuerId: UserId | null;
}

export interface WantedInvitation {
  readonly uses: number;
  readonly days: number;
  readonly note: string;
}

type Ports = Pick<GatewayServices, 'database' | 'clock' | 'random'>;

const columns = 'code, note, uses_max as uses, cardinality(used_by) as used, expires_at::float8 as "expiresAt", issuer_id as "issuerId"';
const isUsable = `code = $1 and expires_at > $2 and (cardinality(used_by) < uses_max or $3::uuid = any(used_by))
  and ${hasValidIssuer('invitations', '$4')}`;

/** 32 signs without i, l, o and u, since a link may be copied from a blackboard. 16 of them are 80 bits. */
const alphabet = '0123456789abcdefghjkmnpqrstvwxyz';

/** Behind `#`, so that no proxy logs it. */
export const linkOf = ({ code }: Invitation, publicUrl: string): string => `${publicUrl}/join#${code}`;

export async function createInvitation(
  { database, clock, random }: Ports,
  { uses, days, note }: WantedInvitation,
  issuer: Issuer = commandLine,
  expiresAt: number = clock.now() + days * 86_400_000,
): Promise<Invitation> {
  const code = Array.from(random.bytes(16), (byte) => alphabet[byte % alphabet.length]).join('');
  const [made] = await database.query<Invitation>({
    text: `insert into starling.invitations (code, note, uses_max, created_at, expires_at, issuer_id, issuer_role, issuer_term)
      values ($1, $2, $3, $4, $5, $6, $7, $8) returning ${columns}`,
    values: [code, note, uses, clock.now(), expiresAt, issuer.id, issuer.role, issuer.term],
  });
  return made!;
}

/** Those that have not ended, the newest first. The command line does not know the `operators`. */
export function listInvitations({
  database,
  clock,
  operators,
}: Ports & Partial<Pick<GatewayServices, 'operators'>>): Promise<Invitation[]> {
  return database.query({
    text: `select ${columns} from starling.invitations where expires_at > $1 and ${hasValidIssuer('invitations', '$2')} order by created_at desc`,
    values: [clock.now(), operators?.named ?? null],
  });
}

/** Returns the invitation, or undefined if there is none. */
export async function endInvitation({ database }: Ports, code: string): Promise<Invitation | undefined> {
  const text = `delete from starling.invitations where code = $1 returning ${columns}`;
  return (await database.query<Invitation>({ text, values: [codeOf(code)] }))[0];
}

/** Would it let this user in, or anybody? */
export async function isInvited(services: NetworkServices, code: string, userId: UserId | null): Promise<boolean> {
  const { database, clock, operators } = services;
  if (code === '') return false;
  // Its issuer may have lost the role a moment ago.
  await waitForLogTail(services);
  const found = await database.query({
    text: `select from starling.invitations where ${isUsable}`,
    values: [codeOf(code), clock.now(), userId, operators.named],
  });
  return found.length > 0;
}

/** One statement, so that of many at once no more get in than there are places. */
export async function redeemInvitation({ database, clock, operators }: NetworkServices, code: string, userId: UserId): Promise<boolean> {
  const taken = await database.query({
    text: `update starling.invitations set used_by = array_remove(used_by, $3::uuid) || $3::uuid where ${isUsable} returning 1`,
    values: [codeOf(code), clock.now(), userId, operators.named],
  });
  return taken.length > 0;
}

/** As somebody typed it, or pasted the whole link with a full stop behind it. */
function codeOf(typed: string): string {
  const code = typed.slice(typed.lastIndexOf('#') + 1).toLowerCase();
  return code
    .replaceAll(/[^a-z\d]/g, '')
    .replaceAll('o', '0')
    .replaceAll(/[il]/g, '1');
}
