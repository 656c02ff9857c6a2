import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { AtLeast } from '../../model/read-your-writes.ts';
import { resultOf } from '../../model/result.ts';
import type { Idempotent, Result } from '../../model/result.ts';
import { changePrivacyOf } from './commands.ts';
import { findPrivacySettings } from './queries.ts';
import type { PrivacySettings } from './queries.ts';

export async function getPrivacySettings(context: Context, { atLeast }: AtLeast = {}): Promise<PrivacySettings> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return findPrivacySettings(context.services.database, viewerId);
}

/** Settings that are absent or null stay unchanged. */
export async function changePrivacySettings(
  context: Context,
  input: Idempotent & Partial<Record<keyof PrivacySettings, boolean | null>>,
): Promise<Result> {
  return resultOf(await sendCommand(context, changePrivacyOf({ ...input }), input.commandId), 'commandId');
}
