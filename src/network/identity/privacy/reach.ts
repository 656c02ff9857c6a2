import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { fail, type Failure } from '../../model/result.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { findPrivacySettings } from './queries.ts';
import { isSiteFederating } from '../../instance/members-only/federating.ts';

export async function isLocalOnly({ database }: Pick<NetworkServices, 'database'>, userId: UserId): Promise<boolean> {
  return (await findPrivacySettings(database, userId)).localOnly;
}

/** Returns the reason why the viewer cannot take part in federation, if there is one. */
export async function checkFederates(context: Context, field: string): Promise<Failure | undefined> {
  const { services } = context;
  if (!isSiteFederating(services)) return fail('not-federating', field);
  return (await isLocalOnly(services, viewerOf(context))) ? fail('account-local-only', field) : undefined;
}

/** Call this before a user follows, replies to, reacts to or writes to another. It refuses what could not cross between their servers. */
export async function checkReach(context: Context, other: UserRow | null, field: string): Promise<Failure | undefined> {
  if (other === null || Boolean(other.remote) === Boolean(context.isRemoteViewer)) return undefined;
  if (other.remote) return checkFederates(context, field);
  return (await isLocalOnly(context.services, other.id)) ? fail('user-not-found', field) : undefined;
}
