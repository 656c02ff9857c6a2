import { getRegistrationMode } from '../../network/identity/registration/service/mode.ts';
import { areReadersUndecided, membersOnlySetting, writeMembersOnly } from '../../network/instance/members-only/setting.ts';
import { booleanArg, defineOperation, optional } from '../runtime/operation.ts';
import { asOperator } from './as-operator.ts';
import { systemStreamsOf } from '../runtime/system-streams.ts';

/** Without `enabled`, it only reads the setting. */
export const membersOnlyOperation = defineOperation(
  'members-only',
  { enabled: optional(booleanArg) },
  async (node, { enabled }, context) => {
    const { value: isOn } = await (enabled === undefined
      ? membersOnlySetting.read(node.log)
      : writeMembersOnly(systemStreamsOf(node), enabled));
    const caller = asOperator(node, context);
    return {
      membersOnly: isOn,
      ...((await areReadersUndecided(node.log)) && { undecided: true }),
      ...(isOn && node.federationSettings.federation && { federationPaused: true }),
      registration: await getRegistrationMode(caller),
      ...((await caller.services.registrationMode.isUndecided()) && { registrationUndecided: true }),
    };
  },
);
