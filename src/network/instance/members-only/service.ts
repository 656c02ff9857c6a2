import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { rethrowAsApiError } from '../../model/append-failure.ts';
import type { Context } from '../../model/context.ts';
import { requireOperator } from '../../model/operators.ts';
import { writeMembersOnly } from './setting.ts';

export async function setMembersOnly(context: Context, isOn: boolean): Promise<void> {
  requireOperator(context);
  const { systemStreams, cluster, membersOnly } = context.services;
  const setting = await writeMembersOnly(systemStreams, cluster, isOn).catch(rethrowAsApiError);
  if (setting === 'upgrade-required') throw apiError('OVERLOADED', serverMessage('error.upgradeRequired'), { retryAfterMs });
  await membersOnly.broadcast(setting);
}
