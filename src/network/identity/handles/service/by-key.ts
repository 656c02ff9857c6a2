import { parseAccountKey, userIdOf } from '../../../../events/ids.ts';
import type { Context } from '../../../model/context.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { getUser } from '../../accounts/service/profile.ts';
import { findHeldName } from '../queries.ts';

/** The active user to whom `/users/KEY` leads a person. A forgotten key leads to nobody, although other servers can still fetch its actor. */
export async function getUserByKey(context: Context, input: string): Promise<UserRow | null> {
  const { database, namespace } = context.services;
  const key = parseAccountKey(input);
  const user = key ? await getUser(context, { handle: userIdOf(key, namespace) }) : null;
  return user?.key && (await findHeldName(database, user.id, user.id))?.isForgotten ? null : user;
}
