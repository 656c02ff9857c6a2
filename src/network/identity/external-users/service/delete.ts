import { requireServerKey } from '../../../../gateway/context.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import type { Result } from '../../../model/result.ts';
import { findCurrentUser } from './read.ts';

/** Unlike acting for the user, this works during a suspension, and can be repeated once the account is gone. */
export async function deleteUser(context: Context, { externalId }: { readonly externalId: string }): Promise<Result> {
  requireServerKey(context);
  const { services } = context;
  const user = await findCurrentUser(services, externalId);
  if (user !== undefined) {
    // Despite its name, this command deletes an account of any status. It is rejected only if a concurrent request was first.
    const reply = await sendCommand(context, { type: 'DeleteSuspendedAccount' }, null, user.userId);
    if (reply.accepted) await services.sessions.endAll(user.userId, reply.position);
  }
  return { ok: true, position: await services.logTail() };
}
