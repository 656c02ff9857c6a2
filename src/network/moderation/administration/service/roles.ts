import { sendCommand } from '../../../../gateway/send-command.ts';
import { requireOperator } from '../../../model/operators.ts';
import { deleteLinks } from '../../../identity/email/links.ts';
import { forbidDelegatedSession } from '../../../identity/accounts/reauthentication.ts';
import type { Context } from '../../../model/context.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../../model/result.ts';
import { findAccountByHandle } from '../../decisions/accounts.ts';
import { notifyUser } from '../../decisions/notify.ts';

export interface SetModeratorInput extends IdempotentInput {
  readonly handle: string;
  readonly moderator: boolean;
}

export async function setModerator(context: Context, { handle, moderator, commandId }: SetModeratorInput): Promise<Result> {
  const { services } = context;
  const by = requireOperator(context);
  forbidDelegatedSession(context);
  await waitForLogTail(services);
  const account = await findAccountByHandle(services, handle);
  if (account === undefined) return fail('user-not-found', 'handle');
  if (account.id === by) return fail('not-your-own', 'handle');
  // Another moderator may still hold a reset link for this account.
  if (moderator) await deleteLinks(services.database, account.id, ['reset']);
  const reply = await sendCommand(context, { type: 'SetRole', by, moderator }, commandId, account.id);
  if (reply.accepted && !reply.repeated) await notifyUser(services, account.id, { kind: moderator ? 'ROLE_GIVEN' : 'ROLE_TAKEN' });
  return toResult(reply, 'handle');
}
