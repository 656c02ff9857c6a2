import { sendCommand } from '../../../../gateway/send-command.ts';
import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { requireReauthentication } from '../reauthentication.ts';

interface DeleteAccountInput {
  readonly password?: string | null;
  readonly commandId?: string | null;
}

export async function deleteAccount(context: Context, input: DeleteAccountInput): Promise<Result> {
  const viewerId = viewerOf(context);
  const failure = context.hasServerKey ? undefined : await requireReauthentication(context, input.password);
  if (failure) return failure;
  if (!context.hasServerKey && (await isOnlyOperator(context, viewerId))) return fail('only-operator');
  const result = await sendCommand(context, { type: 'DeleteAccount' }, input.commandId);
  if (result.accepted) await context.services.sessions.endAll(viewerId, result.position);
  return toResult(result, 'password');
}

/** Without an operator, nobody could handle reports or admit members. A listed handle that has no account does not count. */
async function isOnlyOperator({ services }: Context, userId: UserId): Promise<boolean> {
  const { named } = services.operators;
  if (!named.includes(userId)) return false;
  await waitForLogTail(services);
  const text = `select from ${live}.users where id = any($1::uuid[]) and id <> $2 and not ${isInactive('users.id')}`;
  return (await services.database.query({ text, values: [plainArray(named), userId] })).length === 0;
}
