import { limits } from '../../../../config/limits.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import type { Context } from '../../../model/context.ts';
import { resolveUserIds } from '../../../model/lookups.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import { isMember, type ChannelRole } from '../role-queries.ts';
import { chooseMemberList, getMembership, viewerCanRead } from '../service/read.ts';
import { findRoles } from './queries.ts';
import { isProduct } from '../../../../gateway/context.ts';

export interface UserRole {
  readonly user: UserRow;
  readonly role: ChannelRole;
}

/**
 * Reveals no member whom the directory's rules hide from the channel's list.
 * @throws BAD_USER_INPUT
 */
export async function getRolesOf(context: Context, channel: ChannelRow, inputs: readonly string[]): Promise<UserRole[]> {
  const { services, loaders, viewerId } = context;
  if (inputs.length > limits.mentionsMax) throw badUserInput(`"users" can have at most ${limits.mentionsMax} values.`);
  if (!(await viewerCanRead(context, channel))) return [];
  const isManager = (await getMembership(context, channel)).role === 'MANAGER';
  const ids = new Set(await resolveUserIds(inputs, context));
  const list = await chooseMemberList(context, channel, isManager || isProduct(context));
  const found = await findRoles(services.database, channel.id, [...ids], viewerId, list);
  const users = await Promise.all(found.map(({ id }) => loaders.users.load(id)));
  return found.flatMap(({ role }, index) =>
    users[index] ? { user: users[index], role: isManager || isMember(role) ? role : 'NONE' } : [],
  );
}
