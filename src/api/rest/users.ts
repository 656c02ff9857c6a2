import { apiError } from '../../gateway/errors.ts';
import { getSuspendedAccount } from '../../network/graph/blocks/service.ts';
import { getUser, getViewer } from '../../network/identity/accounts/service/profile.ts';
import { imageUrl } from '../../network/instance/media/urls.ts';
import type { Context } from '../../network/model/context.ts';
import { parseHandleInput, resolveUserId } from '../../network/model/lookups.ts';
import type { UserRow } from '../../network/model/rows/user-row.ts';
import { RestError, fromUserError } from './errors.ts';

type Account = Pick<UserRow, 'id' | 'handle' | 'avatar'>;

export const userInput = { description: 'The id of a user, or a current or former handle.', required: true, example: 'ada' } as const;
export const userExample = { user_id: '5f0c2d4e-…', name: 'ada', avatar_url: 'https://example.org/media/47c0…/original' };

export function formatUser(context: Context, { id, handle, avatar }: Account): object {
  return { user_id: id, name: handle, ...(avatar && { avatar_url: imageUrl(context, avatar, 'original') }) };
}

/** @throws {RestError} if there is no such active user. */
export async function requireUser(context: Context, idOrHandle: string): Promise<UserRow> {
  const user = await getUser(context, { handle: idOrHandle });
  if (user === null) throw fromUserError({ code: 'user-not-found' });
  return user;
}

/**
 * Also finds suspended users. Each use case decides whether it applies to them.
 * @throws {RestError}
 */
export async function requireAccount(context: Context, idOrHandle: string): Promise<Account> {
  const { id, handle } = (await getSuspendedAccount(context, { idOrHandle })) ?? (await requireUser(context, idOrHandle));
  return { id, handle };
}

/**
 * Some paths name a user although their use case always acts as the viewer.
 * @throws {RestError} if they name someone else.
 */
export async function requireSelf(context: Context, idOrHandle: string): Promise<void> {
  const viewer = await getViewer(context);
  if (viewer === null) throw apiError('UNAUTHENTICATED');
  if (
    idOrHandle !== viewer.id &&
    parseHandleInput(idOrHandle) !== viewer.handle &&
    (await resolveUserId(idOrHandle, context)) !== viewer.id
  )
    throw new RestError(403, 'FORBIDDEN', `You can only do this for your own account. You are logged in as ${viewer.handle}.`);
}
