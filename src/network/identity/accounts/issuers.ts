import type { UserId } from '../../../events/ids.ts';
import { viewerOf, type GatewayServices } from '../../../gateway/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { isCommandLine, type Caller } from '../roles/caller.ts';
import { requireModerator, type Role } from '../roles/roles.ts';
import type { Context } from '../../model/context.ts';
import { countCommunityEnds } from '../../instance/small-community/table.ts';

// Reset links and invitations are valid only while their issuer has held the role without interruption. This is checked against the
// moderation record on every use, so neither a crash nor a restored backup can bring a revoked one back.

export interface Issuer {
  /** Null for the command line. */
  readonly id: UserId | null;
  /** Only invitations can have `MEMBER`, which lasts as long as the site is a small community. */
  readonly role: Role | 'MEMBER';
  /**
   * How many times the issuer had been demoted or suspended before. Unlike a log position, this count stays valid when the log is copied to
   * another kind of store.
   */
  readonly term: number | null;
}

export const commandLineIssuer: Issuer = { id: null, role: 'OPERATOR', term: null };

/**
 * A logged-in caller must be a moderator or an operator.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN
 */
export async function authorizeIssuer(caller: Caller): Promise<Issuer> {
  if (isCommandLine(caller)) return commandLineIssuer;
  const issuer = await readIssuer(caller, caller.services.operators.named.includes(viewerOf(caller)) ? 'OPERATOR' : 'MODERATOR');
  await requireModerator(caller);
  return issuer;
}

/** Check the role after this call, so that a concurrent demotion either fails that check or ends this term. */
export async function readIssuer(context: Context, role: Issuer['role']): Promise<Issuer> {
  const { services } = context;
  const id = viewerOf(context);
  await waitForLogTail(services);
  const [current] = await services.database.query<{ term: number }>({ text: `select ${termOf('$1', '$2')} as term`, values: [id, role] });
  return { id, role, term: current!.term };
}

/** SQL condition on a row of `table`. `operators` is a parameter with the ids of the named operators, or null if they are unknown. */
export function hasValidIssuer(table: 'links' | 'invitations', operators: `$${number}`): string {
  return `(issuer_id is null or (
    (issuer_role <> 'OPERATOR' or ${operators}::uuid[] is null or issuer_id = any(${operators}::uuid[]))
    and not ${isInactive(`${table}.issuer_id`)}
    and issuer_term = ${termOf('issuer_id', 'issuer_role')}))`;
}

function termOf(user: string, role: string): string {
  return `(select count(*)::integer + case when ${role} = 'MEMBER' then ${countCommunityEnds(live)} else 0 end from ${live}.mod_record entry
    where entry.user_id = ${user} and ('SUSPEND' = any(entry.measures) or (entry.kind = 'ROLE_TAKEN' and ${role} = 'MODERATOR')))`;
}

/** SQL condition on a link or an invitation. `$1`: the ids of the named operators. */
export const isByFormerOperator = `issuer_role = 'OPERATOR' and issuer_id <> all($1::uuid[])`;

/**
 * A change of `--operators` records no event, so each gateway deletes the revoked links when it starts. An empty list is
 * more likely a forgotten flag: the operators' links are then rejected, but not deleted.
 */
export async function applyOperatorChanges({
  database,
  operators,
  logger,
}: Pick<GatewayServices, 'database' | 'operators' | 'logger'>): Promise<void> {
  if (!operators.isComplete) return;
  const revoked = await database.query({
    text: `delete from starling.links where (${isByFormerOperator}) or (ends_on_promotion and user_id = any($1::uuid[])) returning 1`,
    values: [operators.named],
  });
  if (revoked.length > 0)
    logger.warn({ links: revoked.length }, 'account links were revoked because --operators has changed: every gateway needs the same list');
}
