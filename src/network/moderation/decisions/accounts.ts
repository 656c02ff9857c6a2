import type { UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { NetworkServices } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { readUserId } from '../../model/lookups.ts';
import type { Image } from '../../model/values/image.ts';
import { isLimited, isDeleted } from '../../visibility/accounts-sql.ts';

/** An account as the staff sees it, even if it is suspended or deleted, or blocks them. */
export interface ModeratedAccount {
  readonly id: UserId;
  readonly handle: Handle;
  readonly name: string;
  readonly avatar: Image | null;
  readonly header: Image | null;
  readonly createdAt: number;
  readonly limited: boolean;
  readonly suspended: boolean;
  readonly deleted: boolean;
  readonly invitedBy: Handle | null;
}

/** Selects a `ModeratedAccount` from `users`. */
export const moderatedAccountColumns = `id, handle, name, avatar::json, header::json,
  created_at::float8 as "createdAt", ${isLimited('users.id')} as limited, ${isDeleted('users.id')} as deleted,
  exists (select from ${live}.absences where user_id = id and state = 'suspended') as suspended,
  (select inviter.handle from ${live}.inviters join ${live}.users inviter on inviter.id = inviter_id where user_id = users.id) as "invitedBy"`;

export async function findAccount(db: Queryable, id: UserId): Promise<ModeratedAccount | undefined> {
  const [found] = await db.query<ModeratedAccount>({
    name: 'moderated-person',
    text: `select ${moderatedAccountColumns} from ${live}.users where id = $1`,
    values: [id],
  });
  return found;
}

export async function findAccountByHandle(
  services: Pick<NetworkServices, 'database' | 'namespace'>,
  text: string,
): Promise<ModeratedAccount | undefined> {
  const userId = await readUserId(text, services);
  return userId && findAccount(services.database, userId);
}
