import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import { toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import { toChangePrivacyCommand } from './commands.ts';
import { findPrivacySettings, type PrivacySettings } from './queries.ts';

export async function getPrivacySettings(context: Context, { atLeast }: AtLeast = {}): Promise<PrivacySettings> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return findPrivacySettings(context.services.database, viewerId);
}

/** Settings that are absent or null stay unchanged. */
export async function changePrivacySettings(
  context: Context,
  input: IdempotentInput & Partial<Record<keyof PrivacySettings, boolean | null>>,
): Promise<Result> {
  return toResult(await sendCommand(context, toChangePrivacyCommand({ ...input }), input.commandId), 'commandId');
}
