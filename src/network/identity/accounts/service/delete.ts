import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { toResult, type Result } from '../../../model/result.ts';
import { requireReauthentication } from '../reauthentication.ts';

interface DeleteAccountInput {
  readonly password?: string | null;
  readonly commandId?: string | null;
}

export async function deleteAccount(context: Context, input: DeleteAccountInput): Promise<Result> {
  const viewerId = viewerOf(context);
  const failure = context.hasServerKey ? undefined : await requireReauthentication(context, input.password);
  if (failure) return failure;
  const result = await sendCommand(context, { type: 'DeleteAccount' }, input.commandId);
  if (result.accepted) await context.services.sessions.endAll(viewerId, result.position);
  return toResult(result, 'password');
}
