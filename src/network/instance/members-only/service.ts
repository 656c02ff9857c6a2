import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import type { Context } from '../../model/context.ts';
import { requireOperator } from '../../model/operators.ts';
import { seesClosedDefaults } from '../new-site/strangers.ts';
import { writeMembersOnly } from './setting.ts';

export function isShownAsMembersOnly(context: Context): boolean {
  const { membersOnly } = context.services;
  return membersOnly.isOn || (membersOnly.isUndecided && seesClosedDefaults(context));
}

export async function setMembersOnly(context: Context, isOn: boolean): Promise<void> {
  requireOperator(context);
  await writeMembersOnly(context.services.systemStreams, isOn).catch(rethrowAsApiError);
}
