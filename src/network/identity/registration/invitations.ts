import type { UserId } from '../../../events/ids.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import { commandLineIssuer, hasValidIssuer } from '../accounts/issuers.ts';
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

export interface InvitationOptions {
  readonly uses: number;
  readonly days: number;
  readonly note: string;
}

type Ports = Pick<GatewayServices, 'database' | 'clock' | 'random'>;

const columns = 'code, note, uses_max as uses, cardinality(used_by) as used, expires_at::float8 as "expiresAt", issuer_id as "issuerId"';
const isUsable = `code = $1 and expires_at > $2 and (cardinality(used_by) < uses_max or $3::uuid = any(used_by))
  and ${hasValidIssuer('invitations', '$4')}`;

/** Crockford's Base32 omits i, l, o and u, which makes codes easier to copy by hand. 16 characters give 80 bits. */
const alphabet = '0123456789abcdefghjkmnpqrstvwxyz';

/** The code is in the URL fragment, so proxies do not log it. */
export const invitationUrl = ({ code }: Invitation, publicUrl: string): string => `${publicUrl}/join#${code}`;

export async function createInvitation(
  { database, clock, random }: Ports,
  { uses, days, note }: InvitationOptions,
  issuer: Issuer = commandLineIssuer,
  expiresAt: number = clock.now() + days * 86_400_000,
): Promise<Invitation> {
  const code = Array.from(random.bytes(16), (byte) => alphabet[byte % alphabet.length]).join('');
  const [created] = await database.query<Invitation>({
    text: `insert into starling.invitations (code, note, uses_max, created_at, expires_at, issuer_id, issuer_role, issuer_term)
      values ($1, $2, $3, $4, $5, $6, $7, $8) returning ${columns}`,
    values: [code, note, uses, clock.now(), expiresAt, issuer.id, issuer.role, issuer.term],
  });
  return created!;
}

/** Lists unexpired invitations, newest first. `operators` is not available on the command line. */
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
export async function deleteInvitation({ database }: Ports, code: string): Promise<Invitation | undefined> {
  const text = `delete from starling.invitations where code = $1 returning ${columns}`;
  return (await database.query<Invitation>({ text, values: [normalizeCode(code)] }))[0];
}

/** Whether the code is valid for this user, or for any new user if `userId` is null. */
export async function isInvited(services: NetworkServices, code: string, userId: UserId | null): Promise<boolean> {
  const { database, clock, operators } = services;
  if (code === '') return false;
  // The invitation's issuer may have lost their role a moment ago.
  await waitForLogTail(services);
  const found = await database.query({
    text: `select from starling.invitations where ${isUsable}`,
    values: [normalizeCode(code), clock.now(), userId, operators.named],
  });
  return found.length > 0;
}

/** Uses a single statement, so that concurrent sign-ups cannot exceed the usage limit. */
export async function redeemInvitation({ database, clock, operators }: NetworkServices, code: string, userId: UserId): Promise<boolean> {
  const redeemed = await database.query({
    text: `update starling.invitations set used_by = array_remove(used_by, $3::uuid) || $3::uuid where ${isUsable} returning 1`,
    values: [normalizeCode(code), clock.now(), userId, operators.named],
  });
  return redeemed.length > 0;
}

/** Normalizes a hand-typed code or a pasted link, ignoring punctuation. */
function normalizeCode(input: string): string {
  const code = input.slice(input.lastIndexOf('#') + 1).toLowerCase();
  return code
    .replaceAll(/[^a-z\d]/g, '')
    .replaceAll('o', '0')
    .replaceAll(/[il]/g, '1');
}
