import type { UserId } from '../../../events/ids.ts';
import { viewerOf, type GatewayContext, type GatewayServices } from '../../../gateway/context.ts';
import { apiError } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';

/** Operators come from the event log or `--operators`, and appoint the moderators. `*` gives no one a role. */
export type Role = 'OPERATOR' | 'MODERATOR';

type Services = Pick<GatewayServices, 'operators'> & { readonly database: Queryable };

export async function findRole({ operators, database }: Services, userId: UserId): Promise<Role | null> {
  if (operators.named.includes(userId)) return 'OPERATOR';
  const found = await database.query({ name: 'is-moderator', text: `select from ${live}.moderators where user_id = $1`, values: [userId] });
  return found.length > 0 ? 'MODERATOR' : null;
}

/**
 * Returns the viewer's id if they are a moderator or an operator.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN
 */
export async function requireModerator(context: GatewayContext): Promise<UserId> {
  const viewerId = viewerOf(context);
  if ((await findRole(context.services, viewerId)) !== null) return viewerId;
  throw apiError('FORBIDDEN', serverMessage('error.moderatorRequired'));
}

/** Returns the active operators and moderators, sorted by handle. */
export async function findStaff({ operators, database }: Services): Promise<UserId[]> {
  const found = await database.query<{ id: UserId }>({
    text: `select id from ${live}.users
      where id = any($1::uuid[] || array(select user_id from ${live}.moderators)) and not ${isInactive('users.id')} order by handle`,
    values: [plainArray(operators.named)],
  });
  return found.map(({ id }) => id);
}
